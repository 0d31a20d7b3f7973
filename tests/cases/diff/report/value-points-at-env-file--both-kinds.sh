# A changed value is shown at the line that changed: in the env file of the deploy, or in that of a service.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example.org/web:${TAG}
    env_file: web.env
    environment:
      REGION: ${REGION}
END
printf 'REGION=north\nTAG=1.4\n' | put deploy.env
printf '# Logging\n\nLEVEL=info\n' | put web.env
echo 'set -a; . ./deploy.env; docker stack deploy -c stack.yml shop' | put deploy.sh
commit
printf 'REGION=north\nTAG=1.5\n' | put deploy.env
run diff --git HEAD -v; says '1\.4 → 1\.5 [^~]*deploy\.env:2'
printf '# Logging\n\nLEVEL=debug\n' | put web.env
run diff --git HEAD -v; says 'info → debug [^~]*web\.env:3'
git checkout -q .
put stack.yml <<'END'
services:
  web:
    image: example.org/web:${TAG}
    env_file: web.env
    environment:
      REGION: ${REGION}-1
END
run diff --git HEAD -v; says 'REGION[^~]*stack\.yml:6'

# Unlike Docker, `envsubst` replaces the variables in keys.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web-${BRANCH}:
    image: example/web:1.4
    volumes: ["${BRANCH}-data:/data"]
volumes:
  ${BRANCH}-data: {}
END
printf 'export BRANCH=main\nenvsubst < stack.yml | docker stack deploy -c - shop\n' > deploy.sh
commit
run check; exits 0
sed -i s/1.4/1.5/ stack.yml
run diff HEAD; exits 0; says '1\.5'

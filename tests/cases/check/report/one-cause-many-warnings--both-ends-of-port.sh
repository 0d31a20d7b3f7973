# Two services that get the same port have one finding.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
  api:
    image: example/api:1.4
END
commit
sed -i '/image/a\    ports: ["9003:9003"]' stack.yml
git add -A
hook; exits 1; says port-conflict; lacks port-held-by-another-service

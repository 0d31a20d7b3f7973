# Two swarms cannot both be the one in nodes.yml. "Not checked" says once that the environments share it.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker --context staging stack deploy -c stack.yml -c stack.staging.yml shop
docker --context production stack deploy -c stack.yml -c stack.production.yml shop
END
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    secrets: [key]
secrets:
  key: {external: true, name: key_v2}
END
put stack.staging.yml <<< "services: {web: {deploy: {replicas: 1}}}"
put stack.production.yml <<< "services: {web: {deploy: {replicas: 3}}}"
# inventory NODE SECRET
inventory() { printf 'nodes:\n  %s: {role: manager}\nsecrets: [%s]\n' "$@"; }
inventory alder key_v2 > nodes.yml
commit
run check; exits 0
out=$(sed -n '/[Nn]ot checked/,$p' <<< "$out")
says 'staging|environments|swarms|destinations'; says 'nodes\.yml|inventory'
sed -i 's/web:1.4/web:1.5/' stack.yml
hook; exits 0; lacks 'nodes\.yml'
run check --nodes nodes.yml; lacks 'all your swarms'

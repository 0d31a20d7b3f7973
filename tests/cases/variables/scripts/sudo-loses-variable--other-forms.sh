# Only the variables that `sudo` names reach Docker, also through another script.
. "$LIB/lib.sh"
echo 'services: {api: {image: "example/api:${TAG:-1.0}", hostname: "${ZONE:-none}"}}' > stack.yml
printf 'TAG=1.1\nZONE=north\n' > live.env
deploy='docker stack deploy -c stack.yml shop'
deploy_with() { printf 'set -a\n. ./live.env\n%s\n' "$1" > deploy.sh; }
loses() { run check --format json; holds "len(warnings) == 1 and '--preserve-env=$1\`' in warnings[0]['help']"; }

deploy_with "sudo --preserve-env=ZONE $deploy"; loses TAG
run config; says api:1.0; says north
deploy_with "sudo ZONE=\$ZONE $deploy"; loses TAG
deploy_with "sudo sh -c '$deploy'"; loses TAG,ZONE
deploy_with "sudo mkdir /srv/shop; $deploy"; run config; says api:1.1
deploy_with "sudo \$OPTIONS $deploy"; run check --fail-on warning; exits 0

echo "$deploy" > inner.sh
deploy_with 'sudo bash inner.sh'; loses TAG,ZONE
deploy_with 'sudo --preserve-env=TAG,ZONE bash inner.sh'; run check --fail-on warning; exits 0
echo "set -a; . ./live.env; $deploy" > inner.sh
deploy_with 'sudo bash inner.sh'; run check --fail-on warning; exits 0

# The script still loads an ignored file, but no longer exports the tag that it computed. That is reported.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {api: {image: "example/api:${TAG:?}"}}'
echo .env > .gitignore
printf 'set -a\n. ./.env\nexport TAG="$1"\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
commit
sed -i '/^export TAG/d' deploy.sh
run diff HEAD --fail-on warning; exits 1; says 'no longer sets `TAG`'

# Compose refuses text after a closing quote, so the quoted part is not the value.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4", hostname: "${V}"}}'
echo 'V="first","second"' > .env
echo "docker compose -f stack.yml config | sed '/^name:/d' | docker stack deploy -c - shop" > deploy.sh
commit
run check; says '\.env:1'
run config; lacks first

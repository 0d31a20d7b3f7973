# If Compose prints the stack, Docker never sees the `env_file`, and Compose skips a comment in any encoding.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web:
    image: example/bakery:${TAG}
    env_file: web.env
YAML
echo "docker compose -f stack.yml config | sed '/^name:/d' | docker stack deploy -c - shop" > deploy.sh
printf '# Derni\xe8re version\nTAG=1.4\n' > .env
printf '# R\xe9glages\nLOG_LEVEL=info\n' > web.env
commit
run check
exits 0

sed -i 's/info/debug/' web.env
run diff HEAD
says 'LOG_LEVEL'
says 'web will restart'

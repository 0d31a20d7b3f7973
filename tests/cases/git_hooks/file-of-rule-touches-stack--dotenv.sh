# Only the `.env` changes, which Docker ignores, and gets a variable that the stack uses.
. "$LIB/lib.sh"

echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'YAML'
services:
  web: {image: "example/web:1.4", environment: {LEVEL: "${LEVEL:-info}"}}
YAML
echo 'OTHER=1' > .env
commit

echo 'LEVEL=debug' >> .env
hook .env
says 'dotenv-not-loaded'

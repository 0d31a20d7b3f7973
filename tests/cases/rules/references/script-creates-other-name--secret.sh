# The script has a typo, unless the swarm is known to have the secret.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  app: {image: "example.org/app:1", secrets: [db_password, api_key]}
secrets: {db_password: {external: true}, api_key: {external: true}}
END
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put setup.sh <<'END'
openssl rand -hex 16 | docker secret create db_pasword -
docker secret create app_key key.txt
END
run check; says 'warning: a script creates the secret .db_pasword'; lacks app_key
echo '{nodes: {a: manager}, secrets: [db_password, api_key]}' > nodes.yml
run check; lacks db_pasword

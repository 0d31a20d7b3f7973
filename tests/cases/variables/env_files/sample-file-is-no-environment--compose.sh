# `--env-file .env.$1` does not mean the sample either.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {api: {image: "example/api:1.4", deploy: {replicas: "${COPIES}"}}}'
echo COPIES=how-many > .env.example
put deploy.sh <<< 'docker compose --env-file ".env.$1" -f stack.yml config | sed 1d | docker stack deploy -c - shop'
commit
run check; lacks 'how-many'

# `add` for a second environment doesn't offer to delete the first. For the same files under another name, it still does.
. "$LIB/lib.sh"
put stack.yml <<< "services: {web: {image: 'example/web:1.4'}}"
put stack.eu.yml <<< "services: {web: {deploy: {replicas: 1}}}"
put stack.us.yml <<< "services: {web: {deploy: {replicas: 3}}}"
put staging.env <<< "SITE=test"
put production.env <<< "SITE=www"
commit
run add -c stack.yml -c stack.eu.yml shop
run add -c stack.yml -c stack.us.yml shop; lacks 'delete'
rm swarm-plan.toml
run add -c stack.yml --env-file staging.env shop
run add -c stack.yml --env-file production.env shop; lacks 'delete'
rm swarm-plan.toml
run add -c stack.yml shop
run add -c stack.yml store; says 'To delete it'

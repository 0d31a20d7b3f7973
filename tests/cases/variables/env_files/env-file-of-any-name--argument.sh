# An argument names the env file. That does not make each file of the directory one.
. "$LIB/lib.sh"
put ops/stack.yml <<< 'services: {web: {image: "example/web:1.4", deploy: {replicas: "${N:-1}"}}}'
put ops/README.md <<< 'Set N=2, and deploy.'
put deploy.sh <<< 'export $(xargs < "ops/$1"); docker stack deploy -c ops/stack.yml shop'
commit
run check --format json; holds 'not errors and len(report["stacks"]) == 1'

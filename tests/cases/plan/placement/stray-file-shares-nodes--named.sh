# The file is no stack of the repository, so the stacks of the repository take no room in its plan.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.27\n    deploy: {resources: {reservations: {cpus: "2"}}}\n' | put shop.yml
put deploy.sh <<< 'docker stack deploy -c shop.yml shop'
put one.yml <<< 'nodes: {m1: {role: manager, cpus: 2}}'
put tests/trial.yml < shop.yml
commit
run plan -c tests/trial.yml -s trial -n one.yml --format json; exits 0; lacks shop_web
holds 'report["summary"]["tasks"] == 1'

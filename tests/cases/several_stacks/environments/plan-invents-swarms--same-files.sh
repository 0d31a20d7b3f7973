# Two scripts deploy the same files under one name, so there is one stack. Scripts for two environments make two.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}", ports: ["80:80"], deploy: {replicas: 2}}}' | put stack.yml
echo 'nodes: {m1: {role: manager}}' | put nodes.yml
echo 'TAG=1.4 docker stack deploy -c stack.yml shop' | put install.sh
echo 'TAG=1.5 docker stack deploy -c stack.yml shop' | put upgrade.sh
commit
run plan; exits 0; says 'both tasks|all 2 tasks'; lacks 'alternative|swarms'
git mv install.sh deploy-staging.sh
git mv upgrade.sh deploy-prod.sh
run plan --format json; holds 'len(report["other_swarms"]) == 1'

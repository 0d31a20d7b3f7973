# The data is on a path that all nodes mount, so the task survives the loss of its node.
. "$LIB/lib.sh"
printf 'services:\n  db:\n    image: redis:7.4\n    volumes: ["/mnt/nas/redis:/data"]\n' | put a.yml
put deploy.sh <<< 'docker stack deploy -c a.yml a'
printf 'shared-paths: [/mnt/nas]\nnodes: {m1: {role: manager}, m2: {role: manager}, m3: {role: manager}}\n' | put nodes.yml
printf '[plan]\nsurvive = ["any-node"]\n' | put swarm-plan.toml
commit
sed -i s/7.4/7.4.1/ a.yml
for command in check plan "plan a" "diff --git main"; do run $command; exits 0; done
verdict ✓

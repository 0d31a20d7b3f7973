# The commit that adopts swarm-plan only describes how the stack has always been deployed.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "nginx:${TAG:-1.26}", deploy: {replicas: 2}}}'
put live.env <<< 'TAG=1.27'
commit
printf '[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]\nenv-files = ["live.env"]\n' | put swarm-plan.toml
run diff --git HEAD --exit-code
exits 0

put live.env <<< 'TAG=1.28'
run diff --git HEAD
says '1.27 → .*1.28'

echo 'strict = 7' > swarm-plan.toml
attempt check
says 'swarm-plan.toml:1'
lacks '/swarm-plan.toml'

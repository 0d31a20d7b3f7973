# The command that the hook suggests repairs the new error.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
printf 'services:\n  web:\n    image: example/web:1.0\n    deploy: {replica: 2}\n' > stack.yml; git add -A
hook stack.yml; exits 1; says 'check --fix --unsafe-fixes stack.yml'
read -ra words <<< "$(grep -oE 'check --fix.* stack\.yml' <<< "$out")"
run "${words[@]}"; exits 0
grep -q 'replicas: 2' stack.yml

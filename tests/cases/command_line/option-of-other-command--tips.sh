# The word of another command or tool works if it means the same, and gets a tip otherwise.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
commit
echo 'nodes: {lone: {role: manager}}' > ../swarm.yml
run lint; exits 0; says 'no problems'
run validate stack.yml; exits 0; says 'no problems'
run --help; lacks 'lint|validate'
run plan --inventory ../swarm.yml; exits 0; says lone
run plan --snapshot=../swarm.yml; exits 0; says lone
attempt diff --new=main; exits 2; says 'swarm-plan diff main --new'
run diff main --new; exits 0
attempt diff --check; exits 2; says 'use .--exit-code'
attempt diff --diff; exits 2; says 'swarm-plan check --diff'
attempt check --check; exits 2; says 'omit this option'
attempt config --format json; exits 2; says 'swarm-plan specs'
attempt ports --format ufw; exits 2; says '--as ufw'
attempt ports --as json; exits 2; says '--format json'

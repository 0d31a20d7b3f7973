# A stack without changes still runs its job again, whether the command names the stack or not.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  migrate:\n    image: example/web:1.4\n    deploy: {mode: replicated-job}\n' > stack.yml
commit
run diff HEAD --exit-code -v; exits 0; says 'run each job again'
run diff HEAD stack.yml -v; says 'migrate will run again'

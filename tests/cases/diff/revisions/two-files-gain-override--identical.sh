# Two identical files are compared. The deploy script adds an override to one of them, which is no difference between the two.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml -c production.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2}\n' > stack.yml
printf 'services:\n  web:\n    deploy: {replicas: 6}\n' > production.yml
commit
cp stack.yml before.yml
run diff before.yml stack.yml; exits 0; lacks 'will scale|2 (→|->|to) 6'
run diff before.yml stack.yml --exit-code; exits 0
says 'no changes'

# An old copy of the override is merged with the same base as the override itself.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml -c production.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
printf 'services:\n  web:\n    deploy: {replicas: 6}\n' > production.yml
commit
sed s/6/4/ production.yml > before.yml
run diff before.yml production.yml; exits 0; says 'scale from 4 to 6'; lacks 'image'

# The script does not wait after `docker stack rm`. No row says that the deploy might fail, so that is still reported.
. "$LIB/lib.sh"
printf 'docker stack rm shop\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'services:\n  web:\n    image: nginx:1.28\n' > stack.yml
commit
sed -i s/1.28/1.29/ stack.yml
run diff HEAD
says 'removes the stack first'; says 'might fail'; lacks 'will stop all tasks'

# The previous version of one stack cannot be read, so its old findings count. The report says why.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:${TAG}", prots: []}}' > stack.yml
echo 'set -a; . ./deploy.env; docker stack deploy -c stack.yml shop' > deploy.sh
printf 'TAG=1\0\n' > deploy.env
commit
echo 'TAG=1' > deploy.env
run check --new; exits 1; says 'cannot read the previous version of shop'

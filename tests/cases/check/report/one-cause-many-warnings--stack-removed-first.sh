# If each deploy starts with `docker stack rm`, a comment does not make a cluster restart together.
. "$LIB/lib.sh"
printf 'docker stack rm shop\nsleep 30\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'services:' > stack.yml
for n in 1 2 3; do
    echo "  etcd$n:"
    echo '    image: quay.io/coreos/etcd:v3.6.4'
    echo '    environment: {ETCD_INITIAL_CLUSTER: "a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380"}'
done >> stack.yml
commit
echo '# A comment.' >> stack.yml
git add -A
hook stack.yml; exits 0; lacks cluster-restarts-together
run diff HEAD; says 'because the deploy removes the stack first'; lacks cluster-restarts-together

# A network is also shared if another stack joins or names it, or if the deploy script creates it.
. "$LIB/lib.sh"
git init -q
declares_external() {
    printf 'services:\n  web:\n    image: example/web:1.4\n    networks: [edge]\n' > stack.yml
    run check; says 'join the shared network'
    run check --fix --unsafe-fixes
    grep -q 'external: true' stack.yml || fail "the network is private"
}
printf 'docker network create -d overlay edge\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
declares_external

echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'docker stack deploy -c blog.yml blog' > deploy-blog.sh
printf 'services:\n  blog: {image: "example/blog:1", networks: [edge]}\nnetworks:\n  edge: {external: true}\n' > blog.yml
declares_external

cat deploy-blog.sh >> deploy.sh
sed -i 's/external: true/name: edge/' blog.yml
declares_external

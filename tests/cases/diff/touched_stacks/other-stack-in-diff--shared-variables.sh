# One script and one env file serve both stacks, and only the variables of `shop` change.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
printf 'services:\n  pages:\n    image: example/blog:${BLOG_TAG}\n    deploy: {replcas: 2}\n' | put blog/stack.yml
sed -i 's/1.4/${WEB_VERSION}/; s/info/${WEB_LEVEL}/' stack.yml; echo WEB_LEVEL=info > live.env
sed -i '1i set -a; . ./live.env\nexport WEB_VERSION=1.4' deploy.sh
echo 'docker stack deploy -c blog/stack.yml blog' >> deploy.sh; commit
sed -i s/1.4/1.5/ deploy.sh; sed -i s/info/debug/ live.env; git add -A
run diff HEAD --changed; exits 0; says '1.5.*debug'; lacks blog
hook deploy.sh live.env; exits 0; lacks blog
run diff HEAD --format markdown; exits 1; says '^### ❌ Docker rejects the unchanged stack blog.*web will restart'

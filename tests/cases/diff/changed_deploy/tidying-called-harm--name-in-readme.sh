# Only an example in the README gets another name.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
rm deploy.sh; printf '```sh\ndocker stack deploy -c stack.yml mystack\n```\n' > README.md; commit
sed -i s/mystack/store/ README.md; git add -A
run check --new --fail-on warning; exits 0
run diff HEAD; verdict '?'; says 'inferred name'

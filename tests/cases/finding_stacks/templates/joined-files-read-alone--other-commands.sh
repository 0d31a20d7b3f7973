# An edit of the anchor changes the service, and `diff`, `plan` and the hook all see that.
. "$LIB/joined.sh"
commit
echo '  replicas: 3' >> common.yml
run diff HEAD; says 'web will scale from 1 to 3'
run plan; exits 0; says 'web'

echo '  mode: everywhere' >> common.yml
git add -A
hook common.yml; exits 1; says 'common.yml:4'

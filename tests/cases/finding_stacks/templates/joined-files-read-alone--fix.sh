# A fix edits only the file that has the mistake.
. "$LIB/joined.sh"
sed -i 's/condition/conditon/' common.yml
commit
run check --fix --unsafe-fixes
[ "$(git diff --name-only)" = common.yml ] || fail 'the fix of the anchor edits other files'

commit
echo '    enviroment: {LEVEL: info}' >> stack.yml
commit
run check --fix --unsafe-fixes
[ "$(git diff --name-only)" = stack.yml ] || fail 'the fix of the service edits other files'
run check; verdict ✓

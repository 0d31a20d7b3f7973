# Git ignores a filter that this clone does not define, and would store the secret in plain text.
. "$LIB/hooks.sh"
shop
echo '*.key filter=vault' > .gitattributes
commit
printf '    secrets: [db]\nsecrets: {db: {file: db.key}}\n' >> stack.yml
echo Kx9-vTq27LmW > db.key
git add -A
try_commit; says secret-file-tracked
git reset -q "$(git rev-list --max-parents=0 HEAD)"
encrypt '*.key'
git add -A
try_commit; exits 0; lacks secret-file-tracked

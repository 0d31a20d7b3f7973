# A filter for other files encrypts no secret.
. "$LIB/hooks.sh"
shop
encrypt '*.ipynb'
commit
echo Hq7-mZt52WcRy > password.txt
printf '    secrets: [password]\nsecrets: {password: {file: password.txt}}\n' >> stack.yml
git add -A
try_commit; lacks ✓; says 'password\.txt'

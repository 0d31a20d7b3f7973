# An error that has nothing to do with the filtered file stays old.
. "$LIB/hooks.sh"
shop
encrypt '*.env'
printf '    portz: []\n    env_file: web.env\n' >> stack.yml
echo LEVEL=info > web.env
commit
echo LEVEL=debug > web.env
try_commit -a; exits 0
says 'no new problems'

# A fault in a filtered file that has changed is not old.
. "$LIB/hooks.sh"
shop
encrypt 's*'
printf '    configs: [site]\nconfigs: {site: {file: site.ini}}\n' >> stack.yml
echo a=1 > site.ini
commit
seq 300000 > site.ini
try_commit -a; exits 1
run diff main --new; exits 1
git checkout -q .
sed -i s/image/imaeg/ stack.yml; git status > /dev/null
run diff main --new; exits 1
try_commit -a; exits 1

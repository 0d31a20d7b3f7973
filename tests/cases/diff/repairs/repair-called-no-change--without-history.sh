# The only commit has a wrong path. A file that only Git lacks is no such mistake.
. "$LIB/hooks.sh"
shop
printf '    configs: [site]\nconfigs: {site: {file: stie.txt}}\n' >> stack.yml
echo one > site.txt; commit
sed -i s/stie/site/ stack.yml
run diff HEAD; exits 0; lacks 'no changes'; verdict '✓ Docker no longer rejects shop'

git checkout -q stack.yml
cp site.txt stie.txt; sed -i s/1.4/1.5/ stack.yml
run diff HEAD; exits 0; lacks 'refuse|reject'

# On a disk that ignores letter case, the base has the file under either spelling.
. "$LIB/hooks.sh"
shop
printf '    configs: [site]\nconfigs: {site: {file: Site.txt}}\n' >> stack.yml
echo one > site.txt
commit
# A second name stands in for such a disk.
[ -e Site.txt ] || ln site.txt Site.txt
git config core.ignorecase true
run diff HEAD; exits 0; says 'no changes'
echo two > site.txt
run diff HEAD; exits 1; says 'config-content-changed'

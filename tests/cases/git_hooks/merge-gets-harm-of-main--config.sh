# Main has a change that would fail. Merging it into a branch adds nothing.
. "$LIB/hooks.sh"
shop
printf '    configs: [site]\nconfigs: {site: {file: site.txt}}\n' >> stack.yml
echo one > site.txt
commit
git branch topic
echo two > site.txt; commit
git checkout -q topic
echo 'print(1)' > app.py; commit
git merge -q --no-commit main
try_commit; exits 0; lacks 'fail'
says 'no new problems'

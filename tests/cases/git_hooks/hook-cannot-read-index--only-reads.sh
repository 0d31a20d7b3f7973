# The hook takes no lock, stores no object, and reads the index that Git names, wherever that is.
. "$LIB/hooks.sh"
shop
commit
sed -i s/1.4/1.5/ stack.yml; git add stack.yml
objects=$(git count-objects)
touch .git/index.lock
GIT_TRACE=$HOME/trace GIT_INDEX_FILE=.git/index hook; exits 0; says 'no new problems in shop'
[ "$(git count-objects)" = "$objects" ] || fail 'the hook stores objects'
[ "$(grep -c 'built-in: git' "$HOME/trace")" -le 4 ] || fail "Git runs too often: $(cat "$HOME/trace")"
rm .git/index.lock

cp .git/index "$HOME/index"
echo '    portz: [80]' >> stack.yml
GIT_INDEX_FILE=$HOME/index git add stack.yml
git checkout -q stack.yml
GIT_INDEX_FILE=$HOME/index try_commit; exits 1; says portz

# The index lists an announced file as empty, but the commit lacks it.
printf '    configs: [site]\nconfigs: {site: {file: site.txt}}\n' >> stack.yml
echo one > site.txt
git add stack.yml; git add --intent-to-add site.txt
try_commit; says 'git add'; lacks empty

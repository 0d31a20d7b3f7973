# Without a repository there is no hook, and without the program on the PATH it would block every commit.
. "$LIB/hooks.sh"
attempt init --hook; exits 2; says 'not a git repository'
shop
commit
mkdir "$HOME/only-git"
ln -s "$(command -v git)" "$HOME/only-git/git"
code=0
out=$(PATH=$HOME/only-git "$SWARM_PLAN" init --hook 2>&1) || code=$?
exits 2; says 'not on PATH'
[ ! -e .git/hooks/pre-commit ] || fail 'it has written the hook'

# The limit for the size of a file also holds for the index.
. "$LIB/hooks.sh"
shop
commit
python3 -c 'print("#" * (64 << 20))' >> stack.yml
git add stack.yml
GIT_INDEX_FILE=.git/index attempt check --new --changed; exits 2; says '64 MiB'

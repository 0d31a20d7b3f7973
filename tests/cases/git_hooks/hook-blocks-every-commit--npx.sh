# npx puts `node_modules/.bin` on PATH only for one command, so a plain hook would not find the program. Husky's does.
. "$LIB/hooks.sh"
shop; echo node_modules > .gitignore; commit
mkdir -p node_modules/.bin
ln -s "$SWARM_PLAN" node_modules/.bin/swarm-plan
PATH=$PWD/node_modules/.bin:/usr/bin:/bin

attempt init --hook; exits 2; says 'not on PATH'
[ ! -e .git/hooks/pre-commit ] || fail 'it has written a hook'

echo 'npm test' | put .husky/pre-commit
run init --hook; exits 1; says 'to \.husky/pre-commit'

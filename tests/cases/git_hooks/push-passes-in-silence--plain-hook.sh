# Saved as `pre-push`, the plain hook judges the pushed commits.
. "$LIB/hooks.sh"
shop
commit
git init -q --bare "$HOME/remote"
git remote add origin "$HOME/remote"
set_hook() { printf '#!/bin/sh -e\n%s\n' "$1" | put .git/hooks/pre-push; chmod +x .git/hooks/pre-push; }
push() { last="git push $*" code=0; out=$(git push -q "$@" 2>&1) || code=$?; }

set_hook 'exec "$SWARM_PLAN" check --new --changed'
push -u origin main; exits 0
git checkout -qb topic
echo '    portz: [80]' >> stack.yml; commit
git checkout -q main
push origin topic; exits 1; says portz
push origin topic:main; exits 1; says portz
push origin main:copy; exits 0
push origin :copy; exits 0

# A later command of the hook still gets the list of branches.
set_hook '"$SWARM_PLAN" check --new --changed "$@"; grep -q refs/heads/main'
echo 'print(1)' > app.py; commit
push; exits 0
git merge -q --no-edit topic
push; exits 1; says portz

# Both branches of a push are correct, so it passes, with a report for each.
. "$LIB/hooks.sh"
shop
commit
git init -q --bare ../origin.git
git remote add origin ../origin.git
git branch preview
git branch staging
git push -q origin main preview staging
git checkout -q preview; sed -i s/1.4/1.5/ stack.yml; commit
git checkout -q staging; sed -i s/1.4/1.6/ stack.yml; commit
git checkout -q main

push() { last="git push $*" code=0; out=$(git push -q "$@" 2>&1) || code=$?; }
install_hook() { printf '#!/bin/sh\n%s "%s" check --new --changed%s\n' "$1" "$SWARM_PLAN" "$2" > .git/hooks/pre-push; chmod +x .git/hooks/pre-push; }
install_hook exec ''
push origin main preview staging; exits 0; says 'preview ✓.*staging ✓'; lacks 'main|✗'

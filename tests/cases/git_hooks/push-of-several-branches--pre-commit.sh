# pre-commit describes only the first branch of a push. The second one is checked too.
. "$LIB/hooks.sh"
shop
commit
git init -q --bare ../origin.git
git remote add origin ../origin.git
git branch preview
git branch staging
git push -q origin main preview staging
git checkout -q preview; sed -i s/1.4/1.5/ stack.yml; commit
git checkout -q staging; echo '    networks: [missing]' >> stack.yml; commit
git checkout -q main

push() { last="git push $*" code=0; out=$(git push -q "$@" 2>&1) || code=$?; }
install_hook() { printf '#!/bin/sh\n%s "%s" check --new --changed%s\n' "$1" "$SWARM_PLAN" "$2" > .git/hooks/pre-push; chmod +x .git/hooks/pre-push; }
install_hook 'PRE_COMMIT=1 PRE_COMMIT_REMOTE_NAME=origin PRE_COMMIT_FROM_REF=main PRE_COMMIT_TO_REF=preview' ' stack.yml || exit 1'
push origin preview staging; exits 1; says 'missing'; says 'fails for staging'
push origin preview; exits 0; lacks 'staging'

# Git chooses the branches, and the second is broken. Under a wrapper, the hook checks it or says that it didn't.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
git init -q --bare ../origin.git; git remote add origin ../origin.git
git branch preview; git branch staging; git push -q -u origin main preview staging
git checkout -q staging; echo '    networks: [missing]' >> stack.yml; commit
git checkout -q preview; sed -i s/1.4/1.5/ stack.yml; commit
printf '#!/bin/sh\n"%s" check --new --changed || exit 1\n' "$SWARM_PLAN" > .git/hooks/pre-push
chmod +x .git/hooks/pre-push
push() { last="git $*" code=0; out=$(git "$@" -q --dry-run 2>&1) || code=$?; says 'staging'; }
push push origin :
push -c push.default=matching push
push -c remote.origin.push=refs/heads/preview -c remote.origin.push=refs/heads/staging push

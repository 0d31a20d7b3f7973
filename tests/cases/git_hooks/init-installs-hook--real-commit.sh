# The installed hook lets a harmless commit pass, and stops one with a new error. A second run changes nothing.
. "$LIB/hooks.sh"
shop_with_program
rm -r .git/hooks
mkdir docs
(cd docs; run init --hook; exits 0; says 'wrote \.\./\.git/hooks/pre-commit')
[ -z "$(git status --porcelain)" ] || fail 'it has created another file'
[ "$(cat .git/hooks/pre-commit)" = $'#!/bin/sh\nexec swarm-plan check --new --changed' ] || fail 'that is not the hook of the manual'
before=$(ls -i .git/hooks)
run init --hook; exits 0; says 'already runs swarm-plan'
[ "$(ls -i .git/hooks)" = "$before" ] || fail 'the second run has changed the hooks'

echo '    init: true' >> stack.yml
real_commit; exits 0; says 'no new problems'
echo '    portz: []' >> stack.yml
real_commit; exits 1; says 'portz'

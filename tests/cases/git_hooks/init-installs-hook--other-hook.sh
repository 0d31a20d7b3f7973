# Another hook stays as it is, even if it mentions swarm-plan. The offered line works, although that hook ends with `exit`.
. "$LIB/hooks.sh"
shop_with_program
printf '#!/bin/sh\n# swarm-plan check\nexit 0\n' | put .git/hooks/pre-commit
cp .git/hooks/pre-commit "$HOME/before"
run init --hook; exits 1; says 'to \.git/hooks/pre-commit, below its first line'; says 'chmod \+x'
cmp -s .git/hooks/pre-commit "$HOME/before" || fail 'the hook was changed'

printf '#!/bin/sh\n%s\nexit 0\n' "$(offered_lines)" > .git/hooks/pre-commit
run init --hook; exits 1; says 'not executable'
chmod +x .git/hooks/pre-commit
run init --hook; exits 0
echo '    portz: []' >> stack.yml
real_commit; exits 1; says 'portz'

printf '#!/usr/bin/env python3\n' > .git/hooks/pre-commit
run init --hook; exits 1; says 'run this command'; lacks '\|\| exit'

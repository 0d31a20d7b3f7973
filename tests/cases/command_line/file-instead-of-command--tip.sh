# A stack file in place of a command points to `check`, and the shell completes rules after `--ignore`.
. "$LIB/lib.sh"
attempt stack.yml; exits 2; says 'swarm-plan check stack.yml'
run completions bash
grep -A1 -e '--ignore)' <<< "$stdout" | grep image-moved > /dev/null || fail "rules are not completed after --ignore"

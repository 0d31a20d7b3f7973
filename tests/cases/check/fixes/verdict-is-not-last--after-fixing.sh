# The count of the fixes precedes the verdict.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27
    environment:
      DEBUG: true
END
out=$("$SWARM_PLAN" check --fix stack.yml 2>&1) last='check --fix'
says 'fixed 1 problem'
[[ $(tail -n 1 <<< "$out") == ✓* ]] || fail 'the verdict is not the last line'

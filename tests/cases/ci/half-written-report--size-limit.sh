# A report of a CI job is whole or absent.
. "$LIB/hooks.sh"
shop
for number in {1..40}; do echo "    portz$number: [80]"; done >> stack.yml
mkdir reports
out=$(ulimit -f 1; "$SWARM_PLAN" check --gate=reports 2>&1) && fail 'the job passes'
[[ $out == *'cannot write'* ]] || fail 'the job does not say why it ends'
[ -z "$(ls -A reports)" ] || fail 'a part of a report remains'

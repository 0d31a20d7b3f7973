# A part that is appended under a condition, or in a later step, has the anchors of the parts before it.
. "$LIB/joined.sh"
printf '  debug:\n    image: example/debug:1.0\n    deploy: *policy\n' > debug.yml
while read -r command; do
    deploys_with "$command"
    run check --format json; checked common.yml stack.yml debug.yml; holds 'not errors and not warnings'
done <<'END'
cat common.yml stack.yml > all.yml; if [ "$1" = dev ]; then cat debug.yml >> all.yml; fi; docker stack deploy -c all.yml shop
cat common.yml stack.yml > all.yml; [ -n "$DEBUG" ] && cat debug.yml >> all.yml; docker stack deploy -c all.yml shop
{ cat common.yml stack.yml; [ -n "$DEBUG" ] && cat debug.yml; } | docker stack deploy -c - shop
END

rm deploy.sh debug.yml
put .github/workflows/deploy.yml <<'END'
on: push
jobs:
  deploy:
    runs-on: self-hosted
    steps:
      - run: cat common.yml > all.yml
      - run: cat stack.yml >> all.yml
      - run: docker stack deploy -c all.yml shop
END
run check --format json; checked common.yml stack.yml; holds 'not errors and not warnings'
sed -i 's/\*policy/*restarts/' stack.yml
only_error stack.yml 5 "unknown anchor 'restarts'"

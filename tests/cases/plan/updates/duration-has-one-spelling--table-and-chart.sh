# The table and the chart spell the duration of an update alike.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n' > nodes.yml
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", deploy: {replicas: 3, update_config: {delay: 25s}}}
END
run plan --show updates
duration=$(sed -En 's/.*takes about ([0-9]+m[0-9]+s).*/\1/p' <<< "$out")
[ -n "$duration" ] || fail 'the chart has no duration in minutes'
run plan; says "web .* $duration"; lacks ' min\b'

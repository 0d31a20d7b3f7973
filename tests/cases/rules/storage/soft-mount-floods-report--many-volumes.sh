# The soft mounts of a file are one warning with one fix. Comments and the hook still tell them apart.
. "$LIB/lib.sh"
add_volume() {
    sed -i "s|volumes: \[|&$1:/$1, |" stack.yml
    echo "  $1: {driver_opts: {type: nfs, o: 'addr=192.0.2.9,soft', device: ':/$1'}}${2:-}" >> stack.yml
}
printf 'services:\n  web:\n    image: example/web:1.4\n    volumes: []\nvolumes:\n' > stack.yml
add_volume cache '  # swarm-plan: ignore[nfs-volume-options] only a cache'
add_volume films
add_volume music
commit
run check --format json; holds 'len(warnings) == 1 and "to `films` and `music`" in warnings[0]["message"]'

add_volume books; git add -A
hook stack.yml; says 'warning.*books'
run check --fix --unsafe-fixes
[ "$(grep -c ,hard stack.yml)" = 3 ] || fail "the fix does not change exactly three volumes"

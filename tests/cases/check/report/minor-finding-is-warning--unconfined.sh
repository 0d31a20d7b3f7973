# Ignoring `unconfined` exposes nothing, but ignoring a stricter profile does.
. "$LIB/lib.sh"
check_with() { echo "services: {web: {image: 'example/web:1.4', security_opt: [$1]}}" > stack.yml; run check --show info; }
check_with 'seccomp:unconfined, apparmor=unconfined'; says 'info: Swarm ignores'
check_with 'seccomp:unconfined, apparmor=strict'; says 'warning: Swarm ignores'

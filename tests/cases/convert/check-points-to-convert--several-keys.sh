# `check` names `convert` for several keys of Compose, and not for one.
. "$LIB/convert.sh"
printf 'services:\n  web:\n    image: example/web:1.0\n    mem_limit: 1g\n' > compose.yml
run check compose.yml; lacks 'swarm-plan convert'
echo '    pull_policy: always' >> compose.yml
run check compose.yml; says 'swarm-plan convert compose\.yml'

# A joined text is one of several `-c`. Docker merges the override with it, but gives that none of its anchors.
. "$LIB/joined.sh"
deploys_with 'docker stack deploy -c <(cat common.yml stack.yml) -c prod.yml shop'
printf 'services:\n  web:\n    deploy: {replicas: 3}\n' > prod.yml
run config
says 'replicas: 3'; says 'condition: any'

printf 'services:\n  web:\n    deploy: *policy\n' > prod.yml
only_error prod.yml 3 'unknown anchor'

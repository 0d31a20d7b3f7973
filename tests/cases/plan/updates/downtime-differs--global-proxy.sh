# One of the two proxies always runs, unless both are replaced at the same time.
. "$LIB/wiki.sh"
sed -i s/3.6.1/3.6.2/ proxy.yml
run diff HEAD; says 'be down for 15s on each node.*down for 15s on each node'; lacks 'all routes'
sed -i 's/mode: global/&, update_config: {parallelism: 0}/' proxy.yml
run diff HEAD; says 'same time, down for [0-9]+s,'; lacks 'on each node'

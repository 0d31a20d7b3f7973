# One of the two proxies always runs, unless both are replaced at the same time.
. "$LIB/wiki.sh"
sed -i s/3.6.1/3.6.2/ proxy.yml
run diff HEAD; says 'some requests will fail because a port in host mode closes for 15s on each node'; lacks 'be down'
sed -i 's/mode: global/&, update_config: {parallelism: 0}/' proxy.yml
run diff HEAD; says 'be down for [0-9]+s, which affects all routes'; lacks 'on each node'

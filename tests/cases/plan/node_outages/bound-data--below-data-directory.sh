# A bind mount below a program's own data directory has data. One below `/data` can be a shared library.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager, availability: drain}, w1: {}, w2: {}}' > nodes.yml
echo 'services: {log: {image: "example/log:4", volumes: ["/srv/bookkeeper:/pulsar/data/bookkeeper"]}}' > stack.yml
run plan; says 'may move without data: log'
echo 'services: {log: {image: "example/log:4", volumes: ["/srv/movies:/data/movies"]}}' > stack.yml
run plan; says 'down for [0-9]+s: log'; lacks 'without (its )?data'

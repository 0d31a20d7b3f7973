# `node.ip` with a subnet can match many nodes. A single address matches one, which can't run three limited replicas.
. "$LIB/lib.sh"
with_address() {
    put stack.yml <<END
services:
  web:
    image: example/web:1.4
    deploy:
      replicas: 3
      placement: {max_replicas_per_node: 1, constraints: ["node.ip == $1"]}
END
    run check stack.yml
}
with_address 10.0.0.0/24; exits 0; lacks replicas-exceed-capacity
with_address 10.0.0.7; exits 1; says replicas-exceed-capacity
with_address 10.0.0.7/32; exits 1; says replicas-exceed-capacity

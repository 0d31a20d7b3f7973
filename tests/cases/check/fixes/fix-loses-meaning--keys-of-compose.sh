# A key that Swarm lacks stays until a person decides.
. "$LIB/convert.sh"
put compose.yml <<'END'
name: store
services:
  db: {image: example/db:1.0}
  web:
    image: example/web:1.0
    group_add: [video]
    cpuset: "0"
    dns_opt: [use-vc]
    ports: [{target: 80, published: 80, host_ip: 127.0.0.1}]
    depends_on:
      db: {condition: service_started, required: false}
END
cp compose.yml before.yml
run check -c compose.yml --fix --unsafe-fixes; cmp compose.yml before.yml || fail 'a key is lost'
says 'fixed nothing'

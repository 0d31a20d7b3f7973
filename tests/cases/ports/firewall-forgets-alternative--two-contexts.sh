# Both stacks may run on the nodes of the inventory, so the rules have the ports of both.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager, address: 10.0.0.1}\n' | put nodes.yml
printf 'services:\n  web:\n    image: nginx:1.27\n    ports: ["8080:80"]\n' | put a.yml
printf 'services:\n  web:\n    image: nginx:1.27\n    ports: ["8081:80"]\n' | put b.yml
put a.sh <<< 'docker --context p stack deploy -c a.yml a'
put b.sh <<< 'docker --context q stack deploy -c b.yml b'
run ports --as docker-user --clients 203.0.113.0/24; exits 0; says 8080; says 8081

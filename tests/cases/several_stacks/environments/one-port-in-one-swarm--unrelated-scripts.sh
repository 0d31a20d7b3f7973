# Nothing ties the stacks together, and they cannot share a swarm. Each gets a plan of its own.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: nginx:1.27\n    ports: ["80:80"]\n' | put a.yml
printf 'services:\n  site:\n    image: caddy:2.8\n    ports: ["80:80"]\n' | put b.yml
put a.sh <<< 'docker stack deploy -c a.yml a'
put b.sh <<< 'docker stack deploy -c b.yml b'
run plan; exits 0; says 'swarm that runs a'; says 'swarm that runs b'; lacks '2 stacks'

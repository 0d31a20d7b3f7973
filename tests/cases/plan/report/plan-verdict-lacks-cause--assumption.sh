# A verdict that rests on a guess about the nodes says what was assumed, and stops once an inventory replaces the guess.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    ports: [{target: 80, published: 80, mode: host}]
    deploy:
      replicas: 2
      placement: {constraints: [node.role == manager]}
END
run plan; says '[✗!] .*web.*, assuming that only one node can run it'
printf 'nodes:\n  m1: {role: manager}\n' | put nodes.yml
run plan; exits 1; lacks 'assuming'

# Two of three managers are down, so nothing can be deployed. The table doesn't promise a rolling update, or blame a worker for the quorum.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 3}\n' > stack.yml
put nodes.yml <<'END'
nodes:
  m1: {role: manager}
  m2: {role: manager, state: down}
  m3: {role: manager, state: down}
  w1: {role: worker}
END
run plan; exits 1; says quorum; lacks 'stay up \(takes'; lacks 'w1 [0-9]+ no quorum: no deploys'
says 'not possible without a quorum'; says 'w1 [0-9]+ its tasks are not replaced'

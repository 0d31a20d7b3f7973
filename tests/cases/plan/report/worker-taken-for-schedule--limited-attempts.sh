# A schedule would end after three runs. With `max_attempts`, the delay is a pause after a crash, and an update interrupts the worker.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  boss: {role: manager, cpus: 2, memory: 4GiB, availability: drain}
  birch: {role: manager, cpus: 2, memory: 4GiB}
  cedar: {role: manager, cpus: 2, memory: 4GiB}
  larch: {role: worker, cpus: 2, memory: 4GiB}
END
put stack.yml <<'END'
services:
  worker:
    image: example/orders:1.4
    command: ./start-consumer.sh
    deploy:
      restart_policy: {delay: 60s, max_attempts: 3}
      placement: {constraints: ["node.hostname == larch"]}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run plan
lacks 'on a schedule'
run plan --maintenance
says 'shop_worker'

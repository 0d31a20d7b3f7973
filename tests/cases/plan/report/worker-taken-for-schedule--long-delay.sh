# A consumer that waits five minutes after a crash is still meant to keep running.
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
      restart_policy: {delay: 5m}
      placement: {constraints: ["node.hostname == larch"]}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
run plan
lacks 'on a schedule'
run plan --maintenance
says 'shop_worker'

# A Makefile starts the file with Compose too, whose containers would lose the labels. Without it, Swarm's keys decide.
. "$LIB/lib.sh"
printf 'deploy:\n\tdocker stack deploy -c compose.yml shop\n\ntry:\n\tdocker compose -f compose.yml up -d\n' > Makefile
put compose.yml <<'END'
services:
  backup:
    image: example/backup:2.3
    labels:
      swarm.cronjob.enable: "true"
    deploy:
      replicas: 0
      restart_policy: {condition: none}
      placement: {constraints: [node.role == manager]}
END
commit
run check; says 'keep a copy under .labels'; lacks '--fix'
run check --fix --unsafe-fixes; says 'fixed nothing.*Compose also runs'
rm Makefile
commit
run check --fix --unsafe-fixes; says 'fixed 1 problem'

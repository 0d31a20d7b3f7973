# On assumed nodes, a service that needs the API of a manager runs on one, with or without a constraint.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.6.2
    command: ["--providers.swarm=true"]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.labels.edge == true]}}
  cron:
    image: crazymax/swarm-cronjob:1.14.0
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
END
commit
run plan --format json
holds 'len(report["nodes"]) == 2 and [it["node"] for it in report["placement"]] == ["manager-1"] * 2'

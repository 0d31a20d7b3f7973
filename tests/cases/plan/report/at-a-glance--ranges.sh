# Three or more consecutive numbers become a range. Rows are merged only if they are equal, and never in `--show nodes`.
. "$LIB/costs.sh"
echo 'nodes: {boss: {role: manager}, web-08: {}, web-09: {}, web-10: {}, web-12: {}, web-13: {}, web-14: {}}' | put nodes.yml
put stack.yml <<END
services:
  relay:
    image: example/relay:1
    ports: [$(for port in 80 81 4002 4003 4004; do printf '{target: %s, published: %s, mode: host}, ' $port $port; done)]
    deploy: {mode: global, placement: {constraints: [node.role == worker, node.hostname != web-14]}}
  db: {image: example/db:1, deploy: {$(on web-14)}}
END
run plan; says 'relay 5/5 web-08\.\.10, web-12, web-13 '
line 'web-08\.\.10 +1 each +ports closed here: 80, 81, 4002-4004'
line 'web-13 +1 +ports closed here: .*'; line 'web-14 +1 +stays down: db'
run plan --show nodes; line 'web-09 +worker .*'

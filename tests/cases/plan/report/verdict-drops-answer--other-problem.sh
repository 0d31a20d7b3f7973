# An error breaks one service. The verdict has its message, and still answers the question about the node.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  accounting-database:
    image: example/db:1.0
    volumes: ["/srv/accounting:accounting/data"]
    deploy: {placement: {constraints: [node.hostname == oak]}}
  web:
    image: example/web:1.4
    deploy: {replicas: 2}
END
put nodes.yml <<'END'
nodes:
  oak: {role: manager}
  elm: {role: worker}
END
run plan --drain elm; exits 1
says '✗ .*the path .accounting/data. is not absolute.*will recover if .*elm'

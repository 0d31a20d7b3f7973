# People live with these findings, so they are warnings only in the change that adds them.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
commit
put stack.yml <<'END'
services:
  web:
    image: containous/whoami:v1.5.0
    restart: "no"
    ports: ["80:80"]
    stop_grace_period: 2m
    volumes: ["data:/data"]
    healthcheck: {disable: true}
    deploy:
      labels: {login.basicauth.users: "ann:$$apr1$$Zk3v9QpL$$w7Hn2cXr5TbYs8DmJ4eUa1"}
      restart_policy: {condition: any, max_attempts: 10}
      update_config: {failure_action: rollback}
volumes: {data: {}}
END
rules='{"restart-conflict", "stop-grace-over-minute", "service-without-healthcheck", "restart-max-attempts", "secret-in-label", "image-moved"}'
run check --format json; holds "$rules <= {it['rule'] for it in findings if it['severity'] == 'info'}"
run check --new --format json; holds "$rules <= {it['rule'] for it in warnings}"

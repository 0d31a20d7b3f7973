# The one command is `remove`, else `--fix`, else `--new`. `-v` has all of them.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment:
      MAIL_PASSWORD: Zt5-wqK69fNs
      API_TOKEN: Zk4pW9sQ2mXv7LcT3b
      SMS_PASSWORD: Vq7-mzT41kRw
END
commit
run check; says 'check --new'
echo '      DEBUG: true' >> stack.yml
run check; says 'check --fix'; lacks 'check --new'
put api.dev.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment: {ADMIN_PASSWORD: Hn4xRq81vTzw}
    deploy: {replicas: "2", placement: {constraints: [node.role == worker]}}
END
run check; says 'swarm-plan remove api\.dev\.yml'; lacks 'check --fix|check --new'
run check -v; says 'remove api\.dev\.yml.*check --fix.*check --new'

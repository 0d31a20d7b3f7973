# A report ends with one next step: a correction, or else one command for all fixes. `-v` has the others.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: Vq7-mzT41kRw
      MAIL_PASSWORD: Zt5-wqK69fNs
      API_TOKEN: Zk4pW9sQ2mXv7LcT3b
END
commit
run check; says 'check --fix --unsafe-fixes. to fix'; lacks 'check --new'
run check -v; says 'check --fix --unsafe-fixes[^`]*. to fix .*check --new'

put api.dev.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment:
      DEBUG: true
      ADMIN_PASSWORD: Hn4xRq81vTzw
    deploy:
      replicas: "2"
      placement: {constraints: [node.role == worker]}
END
run check
says 'remove api\.dev\.yml. to stop checking it\. This does not delete the file\.'
lacks 'check --fix|check --new'
run check -v; says 'check --new'
says 'check --fix[^`]*. to fix [0-9]+ problems?\. Add .--unsafe-fixes. to fix more, then review the changes\.'

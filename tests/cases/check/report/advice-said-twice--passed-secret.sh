# The line about secrets in variables leaves out those that a block reports, and those that get their values from one.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    environment:
      DB_PASSWORD: ${SHOP_PASSWORD:-Vq7-mzT41kRw}
  jobs:
    image: example/jobs:1.4
    environment:
      DB_PASSWORD: ${JOBS_PASSWORD}
      PGPASSWORD: ${SHOP_PASSWORD}
END
run check; says 'the default of .DB_PASSWORD.'; lacks 'inspect. will show'
cat >> stack.yml <<'END'
      API_TOKEN: ${API_TOKEN}
      MAIL_PASSWORD: ${MAIL_PASSWORD}
END
run check; says 'inspect. will show API_TOKEN and 1 more secret \(--show info\)\.'
run check --format junit; once 'was committed, replace it'

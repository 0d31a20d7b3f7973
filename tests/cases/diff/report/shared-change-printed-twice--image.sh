# A finding in a file of two stacks is printed once. A stack with a further edit has its own section.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {replicas: 2}
  db:
    image: postgres:16
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: {}}
END
printf 'services:\n  web:\n    deploy: {replicas: 3}\n' > prod.yml
printf 'services:\n  web:\n    environment: {LOG_LEVEL: info}\n' > staging.yml
for name in prod staging; do echo "docker stack deploy -c stack.yml -c $name.yml $name"; done > deploy.sh
commit
sed -i 's/web:1.4/web:1.5/; s/postgres:16/postgres:17/' stack.yml; sed -i 's/info/debug/' staging.yml
for format in human markdown; do
    run diff --git HEAD --format $format; exits 1
    once 'info → debug'; once 'PostgreSQL 17 will not'
    says 'prod \(stack.yml and prod.yml\).*staging \(stack.yml and staging.yml\).*info → debug'
    # Docker accepts both deploys.
    says '1 error will break prod and staging'; lacks 'will reject'
done
run diff --git HEAD --format json; holds 'outcomes["prod_web"] == outcomes["staging_web"] == "restart"'

# A change to several services ends with totals. An orphaned service gets a row only if no finding reports it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0"}
  worker: {image: "example/worker:1.0", deploy: {replicas: 2}}
  mailer: {image: "example/mailer:1.0"}
END
commit
sed -i 's/web:1.0/web:1.1/' stack.yml
run diff main; says 'web will restart'; lacks 'Services:'

sed -i 's/replicas: 2/replicas: 4/; s/mailer/cache/g' stack.yml
for format in human markdown html; do
    run diff main --format "$format"
    says 'Services: 1 to create, 1 to restart, 1 to update without a restart, 1 orphaned\. Found 1 warning\.'
    lacks '! orphaned'
done

sed -i '1i# swarm-plan: ignore[orphaned-service: mailer] removed by the release job' stack.yml
run diff main; says '! orphaned shop_mailer'; lacks 'Found 1 warning'

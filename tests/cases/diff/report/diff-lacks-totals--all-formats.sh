# A change to several services has the totals in its verdict. An orphaned service gets a row only if no finding reports it.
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
run diff main; says 'web will restart'

sed -i 's/replicas: 2/replicas: 4/; s/mailer/cache/g' stack.yml
for format in human markdown html; do
    run diff main --format "$format"
    says '1 warning; 1 service will restart with downtime, 1 will scale, 1 will be created'
    lacks 'no longer in the stack file, but'
done

sed -i '1i# swarm-plan: ignore[orphaned-service: mailer] removed by the release job' stack.yml
run diff main; says 'mailer is no longer in the stack file, but will keep running'; lacks warning

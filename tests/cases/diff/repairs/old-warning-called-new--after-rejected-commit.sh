# The report compares with the last commit that Docker accepts, so a warning that this commit has is not new.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh

put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
  cache:
    image: influxdb:2.7.11
    ports: ["8086:8086"]
    volumes: ["data:/var/lib/influxdb2"]
volumes: {data: {}}
END
commit
cp stack.yml ../accepted.yml
sed -i 's/ports:/prots:/' stack.yml
commit
sed 's/web:1.4/web:1.5/' ../accepted.yml | put stack.yml
commit
run diff HEAD~2; verdict '✓ 1 service will restart'
run diff HEAD~1; says 'Compared with commit'; verdict '✓'; lacks 'database-port-published'

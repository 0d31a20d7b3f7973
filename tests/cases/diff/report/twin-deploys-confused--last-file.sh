# Two deploys differ only in their fourth file, so their headings must name it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
END
for part in logging monitoring-and-alerting north south; do
    echo "services: {web: {environment: {PART: $part}}}" > "docker-compose.$part.yml"
done
for site in north south; do
    echo "docker --context $site stack deploy -c stack.yml -c docker-compose.logging.yml" \
        "-c docker-compose.monitoring-and-alerting.yml -c docker-compose.$site.yml shop"
done > deploy.sh
commit
sed -i s/PART/SITE/ docker-compose.north.yml docker-compose.south.yml
run diff HEAD; says 'north\.yml\)'; says 'south\.yml\)'; lacks 'and 1 more'

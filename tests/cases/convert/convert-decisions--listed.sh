# Each loss has a finding for each service, and a comment with the original line.
. "$LIB/convert.sh"
put compose.yml <<'END'
x-base: &base
  privileged: true
services:
  web:
    <<: *base
    build: .
    ports: ["${BIND:-127.0.0.1}:80:80", "[::1]:81:81", "8000-8002:82"]
  db:
    <<: *base
    image: example/db:1.0
    depends_on: {web: {condition: service_healthy}}
END
converts 1 --format json
holds "sorted((it['service'], it['key'].split('.')[2], it['range']['start']['line']) for it in warnings) == [('db', 'depends_on', 11), ('db', 'privileged', 2), ('web', 'build', 6), ('web', 'ports', 7), ('web', 'ports', 7), ('web', 'ports', 7), ('web', 'privileged', 2)]"
has '# DECIDE: Swarm has no `privileged`'; has '#   privileged: true'
sends web "[it['PublishedPort'] for it in spec['EndpointSpec']['Ports']] == [8000] and box['Image'].startswith('shop-web')"

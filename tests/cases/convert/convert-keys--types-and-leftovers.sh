# Values get the types of Docker, and keys without an effect go.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    command: null
    depends_on: {}
    pull_policy: always
    pull_refresh_after: 1h
    attach: false
    expose: [80]
    develop: {watch: [{path: ., action: rebuild}]}
    init: "true"
    environment: {DEBUG: true}
    label_file: web.labels
    labels: {tier: front, public: false}
    healthcheck: {test: [CMD, alive], interval: 1d, retries: "3"}
    ports: [{target: 80, published: "8080", name: http, app_protocol: http}]
    configs: [{source: site, mode: "0440"}]
configs:
  site: {file: ./web.labels}
END
printf 'tier=none\nteam="north"\n' > web.labels
converts 0; has_no expose
sends web "box['Init'] and env == {'DEBUG': 'true'} and box['Healthcheck']['Interval'] == 86400 * 10**9 and box['Healthcheck']['Retries'] == 3"
sends web "spec['EndpointSpec']['Ports'][0]['PublishedPort'] == 8080 and box['Configs'][0]['File']['Mode'] == 0o440"
sends web "[box['Labels'][it] for it in ('tier', 'team', 'public')] == ['front', 'north', 'false']"

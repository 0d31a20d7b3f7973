# Each `network_mode` becomes a network, and only a shared one is lost.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  agent: {image: example/agent:1.0, network_mode: host, container_name: spy, ports: ["9100:9100"]}
  plain: {image: example/web:1.0, network_mode: bridge}
  alone: {image: example/web:1.0, network_mode: none}
  hidden: {image: example/web:1.0, network_mode: "service:plain"}
END
converts 1; says 'VPN'; has 'network_mode: "service:plain"'
sends agent "[(it['Target'], it.get('Aliases')) for it in task['Networks']] == [('host', None)] and spec['EndpointSpec']['Ports'][0]['PublishMode'] == 'host'"
sends plain "task['Networks'][0]['Target'] == 'shop_default'"
sends alone "report['networks'][task['Networks'][0]['Target']]['Internal']"

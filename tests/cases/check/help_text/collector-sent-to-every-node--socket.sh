# Promtail and Filebeat read the logs of their node's containers through the Docker socket too.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
put stack.yml <<'END'
services:
  by-socket:
    image: grafana/promtail:3.4.2
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
  by-directory:
    image: elastic/filebeat:8.17.0
    volumes: ["/srv/shop/logs:/logs:ro"]
  receiver:
    image: elastic/filebeat:8.17.0
    volumes: ["/srv/shop/filebeat.yml:/usr/share/filebeat/filebeat.yml:ro"]
END
run check stack.yml --select node-agent-on-one-node --format json
holds 'sorted(it["range"]["start"]["line"] for it in findings) == [3, 6]'

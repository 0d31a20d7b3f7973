# The target of a bind mount shows that a collector reads the logs of its node, even if the source is a required variable or
# has any name. The same sources at another target do not, and neither does a volume for the collector's own logs.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
put stack.yml <<'END'
services:
  by-variable:
    image: grafana/promtail:3.4.2
    volumes: ["${SOURCE:?}:/var/log:ro"]
  by-any-name:
    image: elastic/filebeat:8.17.0
    volumes: ["/srv/shop/output:/logs:ro"]
  settings-by-variable:
    image: grafana/promtail:3.4.2
    volumes: ["${SOURCE:?}:/etc/promtail:ro"]
  settings-by-any-name:
    image: elastic/filebeat:8.17.0
    volumes: ["/srv/shop/output:/etc/filebeat:ro"]
  own-volume:
    image: elastic/filebeat:8.17.0
    volumes: ["own:/usr/share/filebeat/logs"]
volumes:
  own:
END
run check stack.yml --select node-agent-on-one-node --format json
holds 'sorted(it["message"].split("`")[1] for it in findings) == ["by-any-name", "by-variable"]'

# The override is read without being named, and its tags are applied.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  base: {image: example/web:1.0, cap_add: [NET_ADMIN]}
  web:
    extends: base
    cap_add: !override [CHOWN]
    user: app
    ports: ["8080:80"]
    volumes: ["${OLD:-/run/a}:/data", "${LOGS:-/run/logs}:/logs"]
END
put compose.override.yml <<'END'
services:
  web:
    user: !reset null
    ports: !reset []
    volumes: ["${NEW:-/run/b}:/data"]
END
converts 0; has_no '!'
sends web "'User' not in box and not spec['EndpointSpec'].get('Ports') and box['CapabilityAdd'] == ['CAP_CHOWN']"
sends web "sorted(it['Source'] for it in box['Mounts']) == ['/run/b', '/run/logs']"

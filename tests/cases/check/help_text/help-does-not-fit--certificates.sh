# Traefik cannot share `acme.json`, so its replicas get no advice to share the volume. Other volumes still do.
. "$LIB/lib.sh"
echo 'nodes: {alder: {role: manager}, birch: {role: manager}, cedar: {role: manager}}' > nodes.yml
put stack.yml <<'END'
services:
  proxy:
    image: traefik:v3.7
    command:
      - --certificatesresolvers.le.acme.dnschallenge.provider=route53
      - --certificatesresolvers.le.acme.storage=/state/acme.json
    volumes: ["state:/state"]
    deploy: {replicas: 2}
volumes:
  state: {}
END
run check --select local-volume-many-replicas; says 'run 1 replica'; lacks 'every node can reach'
sed -i 's,traefik:v3.7,example/web:1.4,' stack.yml
run check --select local-volume-many-replicas; says 'every node can reach'

# The data of PostgreSQL is in the local volume inside the NFS mount, so that is the volume which stays behind.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
put stack.yml <<'END'
services:
  db:
    image: postgres:17.4
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    volumes: ["home:/var/lib/postgresql", "logs:/var/log/postgresql", "data:/var/lib/postgresql/data"]
volumes:
  data:
  logs:
  home:
    driver_opts: {type: nfs, o: "addr=10.0.0.5,hard", device: ":/export/db"}
END
run check --format json --show all
holds 'any(it["rule"] == "local-volume-unpinned" and "volume `data`" in it["message"] for it in warnings)'

# Each line has the level of a rule, or `none`, for one service.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
while read -r level rule service; do
    put stack.yml <<END
services:
  app: {$service}
volumes: {data: {}, log: {}, nfs: {driver_opts: {type: nfs, o: addr=192.0.2.1, device: ":/a"}}}
configs: {init: {external: true}}
secrets: {login: {external: true}}
END
    run check --show info --format short
    last="$last with $service"
    if [ "$level" = none ]; then lacks "$rule"; else grep -qE " $level.*$rule" <<< "$out" || fail "$last: no $level of $rule"; fi
done <<'END'
warning database-never-starts image: "timescale/timescaledb:2.17.0-pg16"
warning database-never-starts image: "postgres:17", environment: [POSTGRES_HOST_AUTH_METHOD=md5]
none database-never-starts image: "postgres:17", environment: [POSTGRES_HOST_AUTH_METHOD=trust]
none database-never-starts image: "percona:psmdb-8.0"
none data-outside-volume image: "percona:psmdb-8.0", volumes: ["data:/data/db"]
warning data-outside-volume image: "percona:8.0", volumes: ["data:/data/db"]
warning data-outside-volume image: "zookeeper:3.9", volumes: ["data:/data"]
none data-outside-volume image: "zookeeper:3.9", volumes: ["data:/data", "log:/datalog"]
none data-outside-volume image: "influxdb:3-core", volumes: ["data:/home/influxdb3/.influxdb3"]
warning data-outside-volume image: "gitea/gitea:1.24"
none data-outside-volume image: "gitea/gitea:1.24-rootless", volumes: ["data:/var/lib/gitea"]
none data-outside-volume image: "gitea/gitea:${TAG}", volumes: ["data:/var/lib/gitea"]
warning data-outside-volume image: "grafana/grafana:12.0.0"
info data-outside-volume image: "grafana/grafana:12.0.0", volumes: ["data:/etc/grafana/provisioning"]
none data-outside-volume image: "grafana/grafana:12.0.0", environment: [GF_DATABASE_TYPE=postgres]
none data-outside-volume image: "n8nio/n8n:1.90.0", volumes: ["data:/home/node"]
warning healthcheck-tool-missing image: "mariadb:11.8", healthcheck: {test: curl localhost}
none healthcheck-tool-missing image: "mariadb:11.8-ubi", healthcheck: {test: curl localhost}
warning healthcheck-tool-missing image: "gcr.io/distroless/base-debian12:debug", healthcheck: {test: curl localhost}
warning database-port-published image: "influxdb:3-core", ports: ["8181:8181"]
error database-without-password image: "redis/redis-stack-server:7.4.0-v3", ports: ["6379:6379"]
warning database-without-password image: "registry.example.org/redis:7.4", ports: ["6379:6379"]
warning config-path-not-read image: "postgres:17", configs: [{source: init, target: /docker-entrypoint-initdb.d/a.sql.bz2}]
none config-path-not-read image: "mysql:8.4", configs: [{source: init, target: /docker-entrypoint-initdb.d/a.sql.bz2}]
warning sqlite-on-network-volume image: "vaultwarden/server:1.34.1", volumes: ["nfs:/data"], environment: [DATABASE_URL=data/v.db]
none sqlite-on-network-volume image: "vaultwarden/server:1.34.1", volumes: ["nfs:/data"], environment: ["DATABASE_URL=mysql://db/v"]
error image-latest-absent image: openjdk
warning file-variable-unsupported image: "pihole/pihole:2025.11.1", secrets: [login], environment: [WEBPASSWORD_FILE=/run/secrets/login]
none file-variable-unsupported image: "pihole/pihole:2024.07.0", secrets: [login], environment: [WEBPASSWORD_FILE=/run/secrets/login]
END

# An upgrade is judged by the program in the image, and by the steps that this program needs.
. "$LIB/lib.sh"
stack() {
    printf 'services:\n  db:\n    image: %s\n    volumes: ["data:%s"]\nvolumes: {data: {}}\n' "$1" "$2" > stack.yml
}
while read -r old new path expected; do
    rm -rf .git  # A row must not look like the revert of the one before.
    stack "$old" "$path"; commit
    stack "$new" "$path"
    run diff --git HEAD --show all
    if [ "$expected" = fine ]; then lacks 'start with data'; else says "start with data.*$expected"; fi
done <<'END'
timescale/timescaledb:2.17.0-pg16 timescale/timescaledb:2.17.0-pg17 /var/lib/postgresql/data dump
timescale/timescaledb:2.16.0-pg16 timescale/timescaledb:2.17.0-pg16 /var/lib/postgresql/data fine
postgres:14 ghcr.io/immich-app/postgres:16-vectorchord0.4.3-pgvectors0.2.0 /var/lib/postgresql/data dump
bitnamilegacy/postgresql:16.4.0 bitnamilegacy/postgresql:17.0.0 /bitnami/postgresql dump
postgres:9.5 postgres:9.6 /var/lib/postgresql/data dump
mysql:5.7 mysql:8.4 /var/lib/mysql MySQL 8.0 first
mysql:8.0 mysql:9.4 /var/lib/mysql MySQL 8.4 first
mysql:8.4 mysql:latest /var/lib/mysql MySQL 9.7 first
mysql:8.4 mysql:8.0 /var/lib/mysql dump
mysql:8 mysql:8.0.40 /var/lib/mysql fine
mysql:8.0 mysql:8.4 /var/lib/mysql fine
mysql:9.7 mysql:26.7 /var/lib/mysql fine
mongo:4.2 mongo:5.0 /data/db MongoDB 4.4 first
mongo:4.4 mongo:5.0 /data/db fine
nextcloud:29-fpm nextcloud:31 /var/www/html Nextcloud 30 first
nextcloud:29 nextcloud:30 /var/www/html fine
END

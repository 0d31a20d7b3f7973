# A variable from the shell or from an absent env file can hold a password, so the database may have started with it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo db.env > .gitignore
service() {
    put stack.yml <<END
services:
  db:
    image: $1
    volumes: ["data:$2"]
    secrets: [first, second]
    $3
volumes: {data: {}}
secrets: {first: {external: true}, second: {external: true}}
END
}
mysql() { service mysql:8.0 /var/lib/mysql "$1"; }
grafana() { service grafana/grafana:11.0.0 /var/lib/grafana "$1"; }

for root in 'MYSQL_ROOT_PASSWORD]' $'TZ=UTC]\n    env_file: db.env'; do
    mysql "environment: [MYSQL_USER=shop, MYSQL_PASSWORD_FILE=/run/secrets/first, $root"; commit
    mysql "environment: [MYSQL_USER=shop, MYSQL_PASSWORD_FILE=/run/secrets/second, $root"
    run diff HEAD; says 'keep the old value of .MYSQL_PASSWORD'
done

for source in 'environment: [GF_SECURITY_ADMIN_PASSWORD]' 'env_file: db.env'; do
    grafana "$source"; commit
    grafana 'environment: [GF_SECURITY_ADMIN_PASSWORD__FILE=/run/secrets/first]'
    run diff HEAD; lacks 'keep the old value'
done

# The rejection and the error of the other stack both keep their causes.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.0\n    networks: [network-of-the-proxy]\n' | put wiki.yml
printf 'services:\n  db:\n    image: example/db:1.0\n    volumes: [/srv/db:relative/data]\n' | put shop.yml
printf 'docker stack deploy -c %s.yml %s\n' shop shop wiki wiki > deploy.sh
COLUMNS=80 run plan
says '✗ Docker will reject wiki: in web, network `network-of-the-proxy` is not declared[^;]*; in shop, 1 error: `db` cannot start'

# A folder has two versions of one stack. The plan does not show one row that has the constraint of one file and the
# lost data of the other.
. "$LIB/lib.sh"
put ledger/docker-compose.yml <<'END'
services:
  db:
    image: mariadb:11.4
    environment: {MARIADB_RANDOM_ROOT_PASSWORD: "1"}
    deploy:
      placement: {constraints: [node.hostname == bench]}
END
put ledger/ledger-compose.yml <<'END'
services:
  db:
    image: mariadb:11.4
    environment: {MARIADB_RANDOM_ROOT_PASSWORD: "1"}
    volumes: ["data:/var/lib/mysql"]
    deploy:
      placement: {constraints: [node.hostname == vault]}
  report:
    image: example/report:1.4
volumes:
  data:
END
commit
run plan
says 'node.hostname == bench'; says 'node.hostname == vault'

# A database keeps its files if the server only moves from the device to `addr`. Another server or directory has other files.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh

stack() {
    put stack.yml <<END
services:
  db:
    image: postgres:16
    volumes: ["$1:/var/lib/postgresql/data"]
volumes:
  $1:
    driver_opts: {type: nfs, o: "$2", device: "$3"}
END
}

stack data nfsvers=4 192.0.2.20:/tank/db
commit
stack data2 addr=192.0.2.20,nfsvers=4 :/tank/db; run diff HEAD; says 'db will restart'; lacks 'without its data'
stack data2 addr=192.0.2.21,nfsvers=4 :/tank/db; run diff HEAD; says 'without its data'
stack data2 addr=192.0.2.20,nfsvers=4 :/tank/db2; run diff HEAD; says 'without its data'

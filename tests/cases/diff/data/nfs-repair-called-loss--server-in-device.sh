# The server and the directory stay the same, and only the missing `addr` is added under a new name. The hook does not
# call that a loss of data.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  archive:
    image: example/archive:3.1
    volumes: ["scans:/scans"]
volumes:
  scans:
    driver_opts: {type: nfs, o: "nfsvers=4,soft", device: "192.0.2.20:/tank/scans"}
END
commit
sed -i 's/"scans:/"scans-nfs:/; s/^  scans:/  scans-nfs:/; s/o: "/o: "addr=192.0.2.20,/' stack.yml
hook stack.yml; lacks 'without its data|keep `shop_scans`'
says 'fixes 1 problem'

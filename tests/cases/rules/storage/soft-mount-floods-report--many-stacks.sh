# The soft mounts of different stacks have one remedy, so a report can show them as one entry.
. "$LIB/lib.sh"
for name in films shows music; do
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
    put "$name.yml" <<END
services:
  app:
    image: example/$name:1.4
    volumes: ["$name:/library"]
volumes:
  $name:
    driver_opts: {type: nfs, o: "addr=192.0.2.9,soft", device: ":/export/$name"}
END
done
commit
run check --format json; holds 'len(warnings) == 3 and len({it["help"] for it in warnings}) == 1'

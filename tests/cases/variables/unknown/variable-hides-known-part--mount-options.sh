# The server is unknown, but `soft` is there for every value.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  site: {image: "example/site:1.4", volumes: ["files:/files"]}
volumes:
  files:
    driver_opts: {type: nfs, o: "addr=${SERVER},soft", device: ":/exports/files"}
END
commit
run check --format json
holds 'not errors and [it["rule"] for it in warnings] == ["nfs-volume-options"]'

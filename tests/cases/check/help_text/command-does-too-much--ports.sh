# `--publish-rm` removes every port with that target, protocol and mode, and no other.
. "$LIB/lib.sh"
put old.yml <<'END'
services:
  a: {image: "example/a:1", ports: ["8080:80", "8081:80", "8082:80/sctp", {target: 90, published: 8090, mode: host}]}
  b: {image: "example/b:1"}
END
put new.yml <<'END'
services:
  a: {image: "example/a:1", ports: ["8081:80"]}
  b: {image: "example/b:1", ports: ["8080:80", "8082:80/sctp", "8090:90"]}
END
run diff old.yml new.yml -s shop
says 'update --publish-rm 80 --publish-rm 80/sctp --publish-rm mode=host,target=90,protocol=tcp shop_a && docker service update --publish-add 8081:80 shop_a'

# A service that moves to another stack on the same network keeps its short name.
. "$LIB/lib.sh"
put data.yml <<'END'
services:
  store: {image: "example/store:3.1", networks: [shared]}
  other: {image: "example/other:1.0", networks: [shared]}
networks:
  shared: {external: true}
END
put shop.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {STORE_URL: "postgres://app:${PASSWORD}@store:5432/shop"}
    networks: [shared]
networks:
  shared: {external: true}
END
printf 'docker stack deploy --prune -c %s.yml %s\n' data data shop shop | put deploy.sh
commit
sed -i '/^  store:/d' data.yml
sed -i 's|^services:|&\n  store: {image: "example/store:3.1", networks: [shared]}|' shop.yml
run diff --git main; says 'store will be removed'; lacks 'still calls'

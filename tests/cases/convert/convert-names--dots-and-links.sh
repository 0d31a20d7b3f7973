# The manager refuses a dot in a name, and ignores `links`.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    links: ["db.main:sql"]
    networks: [back.end]
  db.main:
    image: example/db:1.0
    networks: [back.end]
networks:
  back.end: {enable_ipv4: true}
END
converts 0
sends db-main "[(it['Target'], sorted(it['Aliases'])) for it in task['Networks']] == [('shop_back-end', ['db-main', 'db.main', 'sql'])]"

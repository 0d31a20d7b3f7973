# A file that is only read becomes a config or a secret. All other storage is one decision.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    volumes:
      - ./site.conf:/etc/site.conf:ro
      - ./start.sh:/start.sh:ro
      - {type: bind, source: ./tls.key, target: /etc/tls.key, read_only: true}
      - ./state.db:/state.db
      - uploads:/uploads
volumes:
  uploads:
END
echo a | tee site.conf start.sh > state.db; chmod +x start.sh
printf -- '-----BEGIN %s-----\n' 'PRIVATE KEY' > tls.key
converts 1; says 'state\.db.*uploads'
[ "$(grep -c '^decide' <<< "$out")" = 1 ] || fail 'storage is not one decision'
sends web "{it['File']['Name']: it['File']['Mode'] for it in box['Configs']} == {'/etc/site.conf': 0o444, '/start.sh': 0o555}"
sends web "box['Secrets'][0]['File']['Name'] == '/etc/tls.key' and len(box['Mounts']) == 2"

# A file that is only read becomes a config or a secret. All other storage is one note.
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
printf -- '-----BEGIN %s-----\n%s\n-----END %s-----\n' 'PRIVATE KEY' "$(seq 40 | cksum | base64 | tr -d '=\n')$(seq 100 160 | base64 -w0)" 'PRIVATE KEY' > tls.key
converts 0; says 'state\.db.*uploads'
[ "$(grep -c '^note: if you add a second node' <<< "$out")" = 1 ] || fail 'storage is not one note'
sends web "{it['File']['Name']: it['File']['Mode'] for it in box['Configs']} == {'/etc/site.conf': 0o444, '/start.sh': 0o555}"
sends web "box['Secrets'][0]['File']['Name'] == '/etc/tls.key' and len(box['Mounts']) == 2"

# A tmpfs keeps its size, and an option that is lost is a decision.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  web:
    image: example/web:1.0
    tmpfs: [/run, "/tmp:size=2m,mode=1777"]
    volumes: [{type: tmpfs, target: /cache, tmpfs: {size: 1m}}]
END
converts 1; says 'mode=1777'
sends web "{it['Target']: it.get('TmpfsOptions', {}).get('SizeBytes') for it in box['Mounts']} == {'/run': None, '/tmp': 2 << 20, '/cache': 1 << 20}"

# The container runs the same words as with Compose.
. "$LIB/convert.sh"
put compose.yml <<'END'
services:
  bare: {image: example/app:1.0, entrypoint: [], command: [serve, --quiet]}
  chain: {image: example/app:1.0, command: "prepare 'a;b' #1 && serve"}
END
converts 1; says 'sh -c'
sends bare "box['Command'] == ['serve', '--quiet'] and not box.get('Args')"
sends chain "box['Args'] == ['prepare', 'a;b', '#1']"

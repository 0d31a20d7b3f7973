# In a message of SARIF, single braces mark a placeholder.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["${PWD}/site:/site"]
    deploy: {mode: global, placement: {constraints: [node.role == worker]}}
END
run check stack.yml --format sarif
holds 'any("{{PWD}}" in it["message"]["text"] for it in report["runs"][0]["results"])'
run check stack.yml --format json
holds 'any("{PWD}/" in it["message"] for it in findings)'

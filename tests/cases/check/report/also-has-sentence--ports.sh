# A place under `also:` has the port or the name by which its message differs, and never a sentence.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {DEBUG: true, CACHE: false}
    ports: ["80:80", "443:443"]
  api:
    image: example/api:1.4
    ports: ["80:8080", "443:8443"]
END
run check; says 'also: stack\.yml:4 \(CACHE\)'; says 'also: stack\.yml:8 \(port 443\)'
run check --show problems; says 'also: stack\.yml:4 \(.CACHE. must be a string'

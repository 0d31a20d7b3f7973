# The same edit in a local file takes one line, and leaves the verdicts alone.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {placement: {constraints: [node.role == manager]}}
END
put docker-compose.yml <<'END'
services:
  web:
    image: example/web:1.4
    restart: always
    environment:
      DB_PASSWORD: ${DB_PASSWORD}
END
commit
sed -i 's/web:1.4/web:1.5/' ./*.yml
run diff HEAD; verdict '✓'; once 'image:'; says 'The same edits are in docker-compose.yml'
hook stack.yml docker-compose.yml; verdict '✓'

# A database must stay on the one node that has its data, so its bind mount gets a block and a help of its own. The ordinary
# bind mounts of all services still share a block, whose help is a label.
. "$LIB/lib.sh"
printf 'nodes:\n  m1: {role: manager}\n  w1: {}\n' > nodes.yml
put stack.yml <<'END'
services:
  web:
    image: nginx:1.27
    volumes:
      - /srv/site:/usr/share/nginx/html:ro
      - /srv/media:/media:ro
  proxy:
    image: nginx:1.27
    volumes: ["/srv/certificates:/certificates:ro"]
  db:
    image: postgres:16.4
    volumes: ["/srv/orders:/var/lib/postgresql/data"]
END
run check stack.yml --select bind-mount-unpinned
says 'info: every node that can run `db` must have `/srv/orders`'; lacks '\(/srv/orders\)'
once 'help: add a `node.hostname` constraint for the node that has the data'
once 'add a label to the nodes that have it'; says 'also: .*/srv/media.*/srv/certificates|also: .*/srv/media.*proxy'

# Two stacks get a network that differs only in the stack's prefix.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [inner]
networks:
  inner: {external: true}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml north
docker stack deploy -c stack.yml south
END
commit
sed -i 's/external: true//' stack.yml
run diff HEAD; says 'north and south'; once "+ networks: inner, prefixed with the stack's name"

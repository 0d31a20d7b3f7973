# The stack already used this network, under another key.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    networks: [edge]
networks:
  edge: {external: true, name: public}
END
commit
sed -i 's/edge/front/; s/web:1.4/web:1.5/' stack.yml
run diff HEAD; says 'web will restart'; lacks 'now needs'

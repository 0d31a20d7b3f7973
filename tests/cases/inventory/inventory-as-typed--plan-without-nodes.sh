# An inventory without nodes leaves them assumed, and still says what exists.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", networks: [proxy]}
networks:
  proxy: {external: true}
END
echo 'networks: [proxy]' > nodes.yml
run plan; exits 0; says 'nodes are not known .*list them in nodes.yml'
run plan -v; says 'assumes one node.*can run'; lacks 'external network'
run ports; exits 0; says 'nodes are not known'
echo 'networks: [edge]' > nodes.yml
run plan; exits 1; says proxy

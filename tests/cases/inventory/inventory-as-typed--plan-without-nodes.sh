# An inventory without nodes leaves them assumed, and still says what exists.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.0", networks: [proxy]}
networks:
  proxy: {external: true}
END
echo 'networks: [proxy]' > nodes.yml
run plan; exits 0; says 'can run.*assumes one node'; says 'your real nodes.*list them in nodes.yml'; lacks 'external network'
run ports; exits 0; says 'assumes one node'
echo 'networks: [edge]' > nodes.yml
run plan; exits 1; says proxy

# The release notes of 29.8 and 29.9 name these changes.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: registry.example.org/api:1.4.0
    ports: ["8080:80"]
    networks: [inner]
  app:
    image: registry.example.org/app:1.4.0
    environment: {API_URL: "http://192.0.2.1:8080"}
    networks: [inner]
networks:
  inner: {name: container, driver_opts: {encrypted: ""}}
END
echo 'nodes: {m1: {role: manager, address: 192.0.2.1}, w1: {}}' > nodes.yml
run check --show info --engine 29.7.2; lacks 'its own tasks|will reject a network'
run check --show info --engine 29.8.1 --format short; says 'its own tasks'; says 'will reject a network'; says 'forge'
run check --show info --engine 29.9; lacks 'its own tasks|forge|plain text'; says 'will reject a network'
says 'firewalld'; says 'ufw'
run check --show info --engine 28.5.2; says 'forge'
run check --show info --engine 29.9.3; lacks 'forge|firewalld'

# The help names the usual fix, and has no command with an invented name.
. "$LIB/lib.sh"
echo 'nodes: {alder: {role: manager}}' > nodes.yml
put stack.yml <<'END'
services:
  legacy: {image: "example/legacy:1.4"}
  web:
    image: example/web:1.4
    ports: ["8080:80"]
    networks: [back]
    deploy:
      resources: {limits: {memory: 64M}, reservations: {memory: 128M}}
networks:
  back: {ipam: {config: [{subnet: 10.211.0.0/24}]}}
END
commit
run check; says 'help: increase the limit to at least 128'

sed -i '/legacy/d; s/10.211/10.212/' stack.yml
run diff HEAD
says 'changes to network .shop_back.: .ipam\.config. -->'
says 'deploy with .--prune'; lacks 'STACK_legacy'

sed -i 's,/24,/30,' stack.yml
run check; says 'has 1 address,'; says 'use a larger subnet'; lacks dnsrr

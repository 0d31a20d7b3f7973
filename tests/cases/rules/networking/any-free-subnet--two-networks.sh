# `0.0.0.0/22` asks for any free subnet of that size, so two such networks do not overlap.
. "$LIB/lib.sh"
echo 'nodes: {m1: {role: manager}}' > nodes.yml
put stack.yml <<'END'
services:
  web: {image: "example/shop:4.2", networks: [front, back]}
networks:
  front: {ipam: {config: [{subnet: 0.0.0.0/22}]}}
  back: {ipam: {config: [{subnet: 0.0.0.0/22}]}}
END
run check stack.yml; exits 0; lacks overlaps
sed -i 's/0.0.0.0/10.8.0.0/' stack.yml
run check stack.yml; exits 1; says overlaps

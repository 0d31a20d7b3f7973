# The answer is about this loss: who is affected, and what is left of the quorum.
. "$LIB/lib.sh"
put nodes.yml <<'END'
nodes:
  m1: {role: manager, zone: a}
  m2: {role: manager, zone: b}
  m3: {role: manager, zone: c}
  w1: {zone: a}
  w2: {zone: b, labels: {rack: r2}}
END
put stack.yml <<'END'
services:
  app: {image: "example/app:1", deploy: {replicas: 2, placement: {constraints: [node.role == worker]}}}
  store: {image: "example/store:1", deploy: {placement: {constraints: [node.hostname == w1]}}}
END
run plan --down zone=b; exits 0; says 'if m2 and w2 fail'; says '2 of 3 managers will be left.* lose its quorum if another fails'
says 'tasks? will move to w1'; lacks 'store|w1 fails'
run plan --down rack=r2; says 'if w2 fails'; lacks quorum
attempt plan --down zone=x; exits 2; says 'no node has'
run plan --show failures; says 'zone b'
echo 'services: {agent: {image: "agent:1", deploy: {mode: global, placement: {constraints: [node.labels.gpu == yes]}}}}' > stack.yml
run plan; lacks '✓'; says 'no node'

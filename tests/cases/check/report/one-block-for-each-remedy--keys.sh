# Findings share a block if they have the same remedy, and `also:` names their subjects.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    privileged: true
    shm_size: 1g
    environment:
      DB_PASSWORD: Kx9-vTq27Lm4
      JWT_SECRET: Zr8-pWm31Qs7
  worker:
    image: example/worker:1.0
    privileged: true
END
run check; exits 1; lacks 'Kx9|Zr8'
once 'rule: secret-in-environment'; says 'also: stack.yml:8 \(JWT_SECRET\)'
once 'ignores `privileged`'; says 'also: stack.yml:11 \(worker\)'; says 'warning: Swarm ignores `shm_size`'
run check -v; lacks 'also:'; says 'error: `JWT_SECRET`'

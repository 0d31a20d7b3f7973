# Only the service that violates `min-available` is marked in the table.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: "example/api:1.4", deploy: {replicas: 3}}
  web: {image: "example/web:1.4", deploy: {replicas: 2}}
END
put nodes.yml <<< 'nodes: {m1: manager}'
put swarm-plan.toml <<< 'plan.min-available = { api = 2, web = 2 }'
run plan; exits 1; says 'web 2/2 .* ✗ fewer tasks than .?min-available'; once '✗ fewer tasks'

put swarm-plan.toml <<< 'plan.min-available = { api = 2, web = 1 }'
run plan; verdict ✓; lacks 'min-available'

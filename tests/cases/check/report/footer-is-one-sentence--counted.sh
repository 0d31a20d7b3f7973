# What most repositories lack is only counted. External objects are named, because they are one of the five basic checks.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  api:
    image: example/api:${TAG}
    environment: {LEVEL: "${LEVEL}"}
    deploy: {placement: {constraints: [node.labels.zone == north]}}
END
run check; verdict ✓; says 'Not checked: 3 inputs from outside the repository \(use -v\)\.'
printf '    secrets: [key]\nsecrets: {key: {external: true}}\n' >> stack.yml
run check; verdict ✓; says "Not checked: your swarm's external secrets \(use --live\) and 3 more inputs \(use -v\)\."

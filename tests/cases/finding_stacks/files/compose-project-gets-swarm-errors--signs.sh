# Each sign for Compose outweighs `replicas`. An argument, a key for Swarm or a deploy by hand outweighs the sign.
. "$LIB/lib.sh"
app() { printf '%b\n' "${1:-#}" 'services:\n  web:\n    image: example/web:1.4\n    pull_policy: always\n    deploy:\n      replicas: 2' "      ${2:-}" | put app/compose.yml; }
skipped() { run check -v; exits 0; says 'app/compose.yml: written for Docker Compose'; }
echo 'services: {db: {image: "example/db:1.0"}}' | put stack.yml
app; run check; exits 1
app '# docker compose up -d'; skipped
app '#' 'resources: {reservations: {devices: [{capabilities: [gpu]}]}}'; skipped
app
for command in 'cd app && docker-compose up' 'docker compose -f app/compose.yml up -d'; do
    echo "Run \`$command\`." > README.md; skipped
done
run check app/compose.yml; exits 1
app '#' 'placement: {constraints: [node.role == manager]}'; run check; exits 1
app; echo 'For the swarm, paste it into Portainer.' >> README.md; run check; exits 1

# An open port is info on a developer's machine, but not on a server for development.
. "$LIB/lib.sh"
echo 'services: {cache: {image: "redis:7.4", ports: ["6379:6379"], deploy: {update_config: {delay: 5s}}}}' | put stack.dev.yml
run check --format json; holds 'not errors + warnings and any("Redis" in it["message"] for it in findings)'
echo 'docker --context dev stack deploy -c stack.dev.yml shop' > deploy.sh
run check --format json; holds 'any("Redis" in it["message"] for it in errors + warnings)'

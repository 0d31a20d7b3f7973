# A deploy that cannot be followed excuses no forgotten declaration elsewhere in the repository, but `rewritten-by` does.
. "$LIB/lib.sh"
put wiki/stack.yml <<'END'
services:
  wiki: {image: "example/wiki:3.1", volumes: ["pages:/srv"], secrets: [signing], configs: [theme], deploy: {mode: global}}
volumes: {uploads: {}}
secrets: {database: {external: true}}
configs: {routing: {external: true}}
END
echo 'docker stack deploy -c /opt/generated/all.yml other' > deploy.sh
commit
run check --format json; holds '{it["rule"] for it in errors} == {"undefined-volume", "undefined-secret", "undefined-config"}'
echo 'stacks = [{ name = "wiki", files = ["wiki/stack.yml"], rewritten-by = "expand" }]' > swarm-plan.toml
run check; exits 0; says undefined-volume

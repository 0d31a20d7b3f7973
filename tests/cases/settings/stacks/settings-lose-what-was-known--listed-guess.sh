# An entry names a stack. It does not say that placeholders are real values, or that ignored files are missing.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:{{ release }}
    env_file: [web.env]
    deploy: {replicas: __REPLICAS__, placement: {constraints: [node.role == worker]}}
END
echo web.env > .gitignore
commit
echo 'stacks = [{ name = "shop", files = ["stack.yml"] }]' > swarm-plan.toml
run check --format json; holds 'report["stacks"] and not errors + warnings'

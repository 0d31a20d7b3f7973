# Today's entries, placeholders and `exclude` apply to both commits of `diff OLD NEW`. Today's rule levels do not.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put base.yml
echo 'services: {web: {deploy: {replicas: 2}}}' | put live.yml
echo 'services: {tool: {image: "example/tool:1.4"}}' | put tools/stack.yml
commit
printf 'services:\n  web:\n    deploy:\n      replicas: {{count}}\n    env_file: [private.env]\n' | put live.yml
echo 'services: {tool: {image: "example/tool:1.4", networks: [back]}}' | put tools/stack.yml
commit 'Use a template'
echo '    networks: [inner]' >> live.yml; commit 'Join a network'
echo '# Shop' | put README.md; commit
run add -c base.yml -c live.yml store
run remove tools/stack.yml
run diff HEAD~3 HEAD~2; exits 0; says store; lacks 'tool|error'
printf '[rules]\nundefined-network = "off"\n' >> swarm-plan.toml
run diff HEAD~2 HEAD~1; exits 1; says undefined-network

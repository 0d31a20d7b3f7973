# Nothing shows which names the script gets, so a file for Compose is not deployed for certain. A typo stays an error.
. "$LIB/lib.sh"
echo 'for name in "$@"; do docker stack deploy -c "stacks/$name.yml" "$name"; done' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.0\n    deploy: {placement: {constraints: [node.role == worker]}}\n' | put stacks/web.yml
printf 'services:\n  render:\n    image: example/render:0.3\n    mem_limit: 1g\n' | put stacks/trial.yml
run check; exits 0
echo '    enviroment: {A: b}' >> stacks/web.yml
run check; exits 1

# A report without errors and warnings shows one suggestion that can break something today. The hook shows none.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {restart_policy: {condition: on-failure}}
    ports: ["80:80"]
  metrics:
    image: google/cadvisor:v0.33.0
END
run check; verdict ✓
says 'suggestion: .* --> stack\.yml:[0-9]+.* = help: '; once 'suggestion: '; once '= help: '
run check --show info; lacks 'suggestion: '
git init -q; git add -A
hook stack.yml; lacks 'suggestion: '

sed -i 's/ports: .*/environment: {ADMIN_PASSWORD: Hn4xRq81vTzw}/' stack.yml
run check; exits 1; lacks 'suggestion: '

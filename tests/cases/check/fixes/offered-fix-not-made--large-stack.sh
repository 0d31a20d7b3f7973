# The size of a stack does not decide whether its fixes are tried, and a rejected fix does not hide the others.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
x-deploy: &deploy {update_config: {order: start-first}}
services:
  edge: {image: 'nginx:1.27', ports: [{target: 80, published: 80, mode: host}], deploy: *deploy}
  api: {image: 'example/api:1.0', deploy: *deploy}
END
seq -f '# This is line %g of a long comment.' 1000 >> stack.yml
run check; says 'stop-first'; lacks '--fix'
commit
echo "  web: {image: 'nginx:1.27', environmnet: {A: b}}" >> stack.yml
fixed='[it["rule"] for it in findings if it["fix"] and it["severity"] != "info"] == ["unknown-key"]'
run check --format json; holds "$fixed"
run check --format json - < stack.yml; holds "$fixed"
run check --new; says '--fix'
run check --fix --unsafe-fixes; says 'fixed 1 problem'

# These files have only the name of a stack.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' | put stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - name: a\n      image: example/a:1\n' | put pod-stack.yaml
printf 'grafana:\n  enabled: true\n  image: example/grafana:1\n' | put helm/metrics-stack.yaml
printf 'provider:\n  name: openfaas\nfunctions:\n  resize:\n    image: example/resize:1\n' | put faas/stack.yml
printf 'name: logs\nservices:\n  logs:\n    image: example/logs:1\n' | put logs-stack.yml
run check -v; exits 0; says 'logs-stack\.yml: written for Docker Compose'
echo '    enviroment: {A: b}' >> logs-stack.yml
run check; exits 1; says enviroment

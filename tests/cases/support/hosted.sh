# A stack that a job on a hosted runner deploys. It needs `POLL_SECONDS`, and mounts `./site`.
. "$LIB/lib.sh"

put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["./site:/srv/site:ro"]
    environment:
      POLL_SECONDS: ${POLL_SECONDS}
      LEVEL: ${LEVEL:-info}
END
echo '<p>Shop</p>' | put site/index.html

ACTION='- {uses: cssnr/stack-deploy-action@v1, with: {name: shop, file: stack.yml, host: shop.example.org}}'

# job KEYS < STEPS: writes a workflow whose job has these keys, and these steps after the checkout.
job() {
    {
        printf 'on: push\njobs:\n  deploy:\n    %b\n    steps:\n      - uses: actions/checkout@v4\n' "$1"
        sed 's/^/      /'
    } | put "${workflow:-.github/workflows/deploy.yml}"
}

# before_action STEPS: a hosted job runs these steps, and then deploys with an action that loads `settings.env`.
before_action() {
    printf '%s\n' '- run: touch settings.env' "$1" "${ACTION/file:/env_file: settings.env, file:}" |
        job 'runs-on: ubuntu-latest'
}

# warns RULE, accepts RULE: whether `check` has a warning of this rule. Neither allows an error.
warns() { run check --format json; holds "not errors and [it['rule'] for it in warnings].count('$1') == 1"; }
accepts() { run check --format json; checked stack.yml; holds "not errors and all(it['rule'] != '$1' for it in warnings)"; }

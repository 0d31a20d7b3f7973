# An input that no known release of the action has might set any variable.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  site:
    image: example/site:1.4
    environment:
      SITE_TITLE: ${SITE_TITLE}
END
deploy_with() {
    put .github/workflows/deploy.yml <<END
on: push
jobs:
  deploy:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: $1
        with: {$2}
END
    run check --format json; checked stack.yml
}
for step in 'kitconcept/docker-stack-deploy@v1 stack_name: shop, stack_file' 'cssnr/stack-deploy-action@v1 name: shop, file' \
    'serversideup/github-action-docker-swarm-deploy@v4 stack_name: shop, docker_compose_file_path'; do
    deploy_with "${step%% *}" "${step#* }: stack.yml"
    holds 'any("SITE_TITLE" in json.dumps(it) for it in warnings)'
    deploy_with "${step%% *}" "${step#* }: stack.yml, settings: deploy/live"
    holds 'not any("SITE_TITLE" in json.dumps(it) for it in errors + warnings)'
done

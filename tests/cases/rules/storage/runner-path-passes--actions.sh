# These actions run the Docker client on the runner, so `./site` is a path that the server lacks.
. "$LIB/hosted.sh"
while read -r step; do
    job 'runs-on: ubuntu-latest' <<< "$step"
    warns relative-bind-mount
done <<END
$ACTION
- {uses: kitconcept/docker-stack-deploy@v1.4.0, with: {stack_name: shop, stack_file: stack.yml}}
- {uses: serversideup/github-action-docker-swarm-deploy@v3, with: {stack_name: shop, docker_compose_file_path: -c stack.yml}}
END

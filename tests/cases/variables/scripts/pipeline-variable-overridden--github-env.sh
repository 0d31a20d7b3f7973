# A script, a local action or a program can replace a value of `env` through `$GITHUB_ENV`.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0", deploy: {replicas: "${COUNT}"}}}' > stack.yml
echo 'echo "COUNT=$(nproc)" >> "$GITHUB_ENV"' | put ci/size.sh
printf 'runs:\n  using: composite\n  steps:\n    - run: echo COUNT=3 >> $GITHUB_ENV\n' | put .github/actions/size/action.yml
after() {
    printf '%s\n' 'on: push' 'env: {COUNT: three}' 'jobs:' '  live:' '    steps:' "      - $1" \
        '      - run: docker stack deploy -c stack.yml shop' | put .github/workflows/deploy.yml
    run check
}
commit
after 'run: ./ci/size.sh'; exits 0
after 'uses: ./.github/actions/size'; exits 0
after 'run: measure >> $GITHUB_ENV'; exits 0
after 'run: echo OTHER=1 >> $GITHUB_ENV'; exits 1

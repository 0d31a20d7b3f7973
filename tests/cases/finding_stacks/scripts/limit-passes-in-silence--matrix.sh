# A matrix has more rows than are followed. That is named if the workflow deploys, and only then.
. "$LIB/lib.sh"
printf 'services:\n  site:\n    image: example/site:1.4\n' > stack.yml
workflow() {
    printf 'on: push\njobs:\n  each:\n    runs-on: self-hosted\n    strategy:\n      matrix: {name: [%s]}\n    steps:\n      - run: %s\n' \
        "$(seq -s , -f 'shop%g' 301)" "$1" | put .github/workflows/each.yml
}
workflow "docker stack deploy -c stack.yml \${{ matrix.name }}"
run check; verdict '?'; says 'each.yml .swarm-plan stops at 300 rows of a matrix'

workflow "docker build -t \${{ matrix.name }} ."
run check; verdict ✓; lacks 'stops at'

# A reusable workflow deploys a stack for each of its 80 callers, and Docker rejects the last one.
. "$LIB/lib.sh"
put .github/workflows/deploy.yml <<'END'
on:
  workflow_call:
    inputs: {name: {type: string}, replicas: {type: string}}
jobs:
  deploy:
    runs-on: self-hosted
    env: {REPLICAS: "${{ inputs.replicas }}"}
    steps:
      - run: docker stack deploy -c stack.yml ${{ inputs.name }}
END
put stack.yml <<'END'
services:
  site:
    image: example/site:1.4
    deploy:
      replicas: ${REPLICAS}
END
{
    printf 'on: push\njobs:\n'
    for at in $(seq 80); do
        printf '  shop%s:\n    uses: ./.github/workflows/deploy.yml\n    with: {name: shop%s, replicas: "%s"}\n' "$at" "$at" "${at/80/two}"
    done
} > .github/workflows/all.yml
run check; exits 1; says 'reject shop80'; lacks 'stops at'

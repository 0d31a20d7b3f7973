# An input passes through two reusable workflows.
. "$LIB/lib.sh"
for it in staging production; do echo 'services: {web: {image: "example/web:1.0"}}' > $it.yml; done
put .github/workflows/main.yml <<'END'
on: push
jobs:
  release:
    strategy: {matrix: {stage: [staging, production]}}
    uses: ./.github/workflows/release.yml
    with: {stage: "${{ matrix.stage }}"}
END
put .github/workflows/release.yml <<'END'
on: {workflow_call: {inputs: {stage: {type: string}}}}
jobs:
  deploy:
    uses: ./.github/workflows/deploy.yml
    with: {file: "${{ inputs.stage }}.yml", name: "shop-${{ inputs.stage }}"}
END
put .github/workflows/deploy.yml <<'END'
on: {workflow_call: {inputs: {file: {type: string}, name: {type: string}}}}
jobs:
  deploy:
    steps:
      - run: docker stack deploy -c ${{ inputs.file }} ${{ inputs.name }}
END
commit
run check --format json
holds '[(it["name"], it["files"]) for it in report["stacks"]] == [(f"shop-{it}", [f"{it}.yml"]) for it in ("production", "staging")]'

"""Each pipeline takes the replicas from 3 to 0, and `diff` shows that."""
from values import DEPLOY, after_edit, workflow

STEPS = f"    steps:\n      - run: {DEPLOY}\n"
JOB = f"deploy:\n  script: [{DEPLOY}]\n"
HEADER = "spec:\n  inputs:\n    count: {default: %s}\n---\nvariables:\n  REPLICAS: $[[ inputs.count ]]\n" + JOB
CALLED = "on:\n  workflow_call:\n    inputs:\n      count: {type: number, default: %s}\nenv:\n  REPLICAS: ${{ inputs.count }}\njobs:\n  deploy:\n" + STEPS


def matrix(rows: str, name: str) -> dict[str, str]:
    return workflow(f"    strategy:\n      matrix: {rows}\n    env:\n      REPLICAS: ${{{{ matrix.{name} }}}}\n{STEPS}")


for files in (
    matrix("{count: [COUNT]}", "count"),
    matrix("{Count: [COUNT]}", "couNT"),
    workflow("    uses: ./.github/workflows/called.yml\n    with: {count: 2}\n")
    | {".github/workflows/called.yml": (CALLED % 2).replace("on:", "on:\n  workflow_dispatch: {inputs: {count: {default: COUNT}}}", 1)},
    matrix("{site: [{name: live, count: COUNT}]}", "site.count"),
    matrix("{site: [live, old], exclude: [{site: old}], include: [{site: live, count: COUNT}]}", "count"),
    workflow("    strategy: {matrix: {n: [COUNT]}}\n    steps:\n      - run: REPLICAS=${{ matrix.n }} " + DEPLOY),
    workflow("    env: {SIZE: COUNT}\n" + STEPS + "        env:\n          REPLICAS: ${{ env.SIZE }}\n"),
    workflow("    uses: ./.github/workflows/called.yml\n    with: {count: COUNT}\n") | {".github/workflows/called.yml": CALLED % 2},
    workflow("    uses: ./.github/workflows/called.yml\n") | {".github/workflows/called.yml": CALLED % "COUNT"},
    workflow("    env: {REPLICAS: COUNT}\n    steps:\n      - uses: ./.github/actions/ship\n")
    | {".github/actions/ship/action.yml": "runs:\n    using: composite\n" + STEPS},
    {".gitlab-ci.yml": HEADER % "COUNT"},
    {".gitlab-ci.yml": "include:\n  - {local: ci/ship.yml, inputs: {count: COUNT}}\n", "ci/ship.yml": HEADER % 2},
    {".gitlab-ci.yml": "ship:\n  variables: {REPLICAS: COUNT}\n  trigger: {include: ci/ship.yml}\n", "ci/ship.yml": "variables: {REPLICAS: 2}\n" + JOB},
    {".gitlab-ci.yml": "ship:\n  trigger: {include: ci/ship.yml}\n", "ci/ship.yml": "variables: {REPLICAS: 2}\n" + JOB + "  variables: {REPLICAS: COUNT}\n"},
    {".gitlab-ci.yml": "variables: {REPLICAS: 2}\nvariables: {REPLICAS: COUNT}\n" + JOB},
):
    report = after_edit(files)
    assert "3 → 0" in report, (files, report)

name: swarm-plan
description: Check Docker Swarm stack files for what a deploy would refuse, ignore or run into
author: swarm-plan
branding: { icon: check-circle, color: blue }
inputs:
  args:
    description: More arguments of `swarm-plan check`, such as paths or `--nodes nodes.yml`. Quotes and `*` work as in a shell
    default: ""
  fail-on:
    description: "The lowest severity that makes the job fail: hint, info, warning or error"
    default: ""
  only-new:
    description: Whether only the findings that the change adds are shown, and fail the job
    default: "false"
  variables:
    description: "The variables of the stack, one per line: `NAME=value`, or `NAME` to take the value from the job. swarm-plan sees no other variables of the job"
    default: ""
  images:
    description: Whether to check the images in their registries, as with `--images`; the settings of the repository cannot change this
    default: "false"
  working-directory:
    description: The directory to check
    default: .
  sarif-file:
    description: Where to write a SARIF report, for `github/codeql-action/upload-sarif`; none by default
    default: ""
  comment:
    description: "Whether to write the findings, and what a deploy changes, into one comment on the pull request: needs `permissions: {pull-requests: write}`"
    default: "false"
  token:
    description: The token that writes the comment, and fetches the base if the checkout has no credentials; it is not passed to swarm-plan
    default: ${{ github.token }}
  install:
    description: "How to get swarm-plan if this version is not on the PATH: `source` compiles it from the action's repository, `pypi` installs the published wheel"
    default: source
runs:
  using: composite
  steps:
    - name: Identify the revision
      id: revision
      shell: bash
      working-directory: ${{ github.action_path }}
      run: |
        python=$(command -v python3 || command -v python) || { echo "::error::the swarm-plan action needs Python 3"; exit 2; }
        hash=$("$python" .github/revision.py)
        echo "hash=$hash" >> "$GITHUB_OUTPUT"
    - name: Restore the compiled program
      if: inputs.install == 'source'
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ runner.temp }}/swarm-plan
        key: swarm-plan-${{ runner.os }}-${{ runner.arch }}-${{ steps.revision.outputs.hash }}
    - name: Install swarm-plan
      id: install
      shell: bash
      # Outside the checkout, where a pull request could configure Cargo or Python.
      working-directory: ${{ github.action_path }}
      env:
        INSTALL: ${{ inputs.install }}
        REVISION: ${{ steps.revision.outputs.hash }}
        TARGET: ${{ runner.temp }}/swarm-plan
      run: |
        python=$(command -v python3 || command -v python)
        version=$(sed -n 's/^version = "\(.*\)"\r\{0,1\}$/\1/p' Cargo.toml)
        is_current() { [ "$("$1" --version 2> /dev/null | cut -d " " -f 1,2)" = "swarm-plan $version" ] && "$1" ci-base --gate=. --help > /dev/null 2>&1; }
        # A workflow's own cache can restore the program of another revision with the same version number.
        if [ "$(cat "$TARGET/revision" 2> /dev/null)" = "$REVISION" ] && is_current "$TARGET/bin/swarm-plan"; then
          exit 0
        elif is_current swarm-plan; then
          mkdir -p "$TARGET/bin"
          ln -sf "$(command -v swarm-plan)" "$TARGET/bin/"
        elif [ "$INSTALL" = pypi ]; then
          "$python" -m pip install --quiet --disable-pip-version-check --upgrade --target "$TARGET" "swarm-plan==$version"
        elif [ "$INSTALL" = source ]; then
          command -v cargo > /dev/null || { echo "::error::compiling swarm-plan needs Rust; install Rust or swarm-plan in an earlier step"; exit 2; }
          cargo install --quiet --locked --force --path . --root "$TARGET"
          echo "compiled=true" >> "$GITHUB_OUTPUT"
        else
          echo "::error::the input 'install' must be 'source' or 'pypi'"
          exit 2
        fi
        echo "$REVISION" > "$TARGET/revision"
    - name: Save the compiled program
      # Before the check, so that a job with findings saves it too.
      if: steps.install.outputs.compiled == 'true'
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ runner.temp }}/swarm-plan
        key: swarm-plan-${{ runner.os }}-${{ runner.arch }}-${{ steps.revision.outputs.hash }}
    - name: Fetch the base
      # A step of its own, so that no process above swarm-plan has the token.
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        SWARM_PLAN_SOURCE: ${{ github.action_path }}
        TOKEN: ${{ inputs.token }}
      run: |
        python=$(command -v python3 || command -v python)
        "$python" "$SWARM_PLAN_SOURCE/.github/checkout.py" fetch
    - name: Check stack files
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        SWARM_PLAN_ARGS: ${{ inputs.args }}
        SWARM_PLAN_FAIL_ON: ${{ inputs.fail-on }}
        SWARM_PLAN_IMAGES: ${{ inputs.images }}
        SWARM_PLAN_ONLY_NEW: ${{ inputs.only-new }}
        SWARM_PLAN_PROGRAM: ${{ runner.temp }}/swarm-plan/bin/swarm-plan
        SWARM_PLAN_REPORTS: ${{ runner.temp }}/swarm-plan-reports
        SWARM_PLAN_SARIF: ${{ inputs.sarif-file }}
        SWARM_PLAN_SOURCE: ${{ github.action_path }}
        SWARM_PLAN_VARIABLES: ${{ inputs.variables }}
      run: |
        python=$(command -v python3 || command -v python)
        check() { "$python" -B "$SWARM_PLAN_SOURCE/.github/isolated.py" "$SWARM_PLAN_PROGRAM" check "$@"; }
        rm -rf "$SWARM_PLAN_REPORTS"
        base=$("$python" "$SWARM_PLAN_SOURCE/.github/checkout.py" run "$SWARM_PLAN_PROGRAM" ci-base github --gate="$SWARM_PLAN_REPORTS")
        [ -n "$base" ] || echo "::warning::swarm-plan has no commit to compare with, so it reports all findings and no changes"
        mkdir -p "$SWARM_PLAN_REPORTS"
        code=0
        check --gate="$SWARM_PLAN_REPORTS" --gate-base="$base" --gate-only-new="$SWARM_PLAN_ONLY_NEW" || code=$?
        if [ -f "$SWARM_PLAN_REPORTS/comment.md" ]; then
          cat "$SWARM_PLAN_REPORTS/annotations.txt"
          cat "$SWARM_PLAN_REPORTS/comment.md" >> "${GITHUB_STEP_SUMMARY:-/dev/null}"
        fi
        if [ -n "$SWARM_PLAN_SARIF" ] && [ "$code" -lt 2 ]; then
          # The checkout can have a link with this name.
          rm -f "$SWARM_PLAN_SARIF"
          check --format sarif > "$SWARM_PLAN_SARIF" || [ $? -eq 1 ]
        fi
        exit "$code"
    - name: Comment on the pull request
      if: always() && inputs.comment == 'true'
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        SWARM_PLAN_ARGS: ${{ inputs.args }}
        SWARM_PLAN_COMMENT: ${{ inputs.comment }}
        SWARM_PLAN_FOLDER: ${{ inputs.working-directory }}
        SWARM_PLAN_MATRIX: ${{ toJSON(matrix) }}
        SWARM_PLAN_REPORTS: ${{ runner.temp }}/swarm-plan-reports
        SWARM_PLAN_SOURCE: ${{ github.action_path }}
        TOKEN: ${{ inputs.token }}
      run: |
        [ "$SWARM_PLAN_COMMENT" = true ] && [ -d "$SWARM_PLAN_REPORTS" ] || exit 0
        python=$(command -v python3 || command -v python)
        "$python" -B "$SWARM_PLAN_SOURCE/.github/comment.py" "$SWARM_PLAN_REPORTS" "$SWARM_PLAN_FOLDER"

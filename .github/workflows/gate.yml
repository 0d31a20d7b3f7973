# Runs the quick steps of the gate for each pull request, and all steps on main and for a release.
# Both include the compatibility checks: `api`, `released` and `library`.
name: gate
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions: {}
defaults: {run: {shell: bash}}
concurrency:
  group: gate-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions: {contents: read}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false, fetch-depth: 0}
      - uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/registry
            target
          key: gate-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
      - name: Run the quick steps
        if: github.event_name == 'pull_request'
        run: .ci/run quick
      - name: Run all steps
        if: github.event_name != 'pull_request'
        # The lab needs root.
        run: |
          sudo --preserve-env env "PATH=$PATH" "HOME=$HOME" .ci/run all
          sudo chown -R "$USER" target ~/.cargo

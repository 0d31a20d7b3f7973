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
          # The two kinds of runs use different systems, so they can't share what they compile.
          key: gate-${{ github.event_name == 'pull_request' && 'quick' || 'all' }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
      - name: Run the quick steps
        if: github.event_name == 'pull_request'
        run: .ci/run quick
      - name: Install the tools for all steps
        if: github.event_name != 'pull_request'
        run: docker build --tag gate - < .ci/gate.Dockerfile
      - name: Run all steps
        if: github.event_name != 'pull_request'
        # The lab needs a privileged container. The step `image` uses the runner's Engine, and mounts files from /tmp.
        run: |
          mkdir -p ~/.cargo/registry target
          docker run --rm --init --privileged --cgroupns host --env CI \
            --volume "$PWD:/swarm-plan" --volume ~/.cargo/registry:/usr/local/cargo/registry \
            --volume /var/run/docker.sock:/var/run/docker.sock --volume /tmp:/tmp \
            gate .ci/run all
          sudo chown -R "$USER" target ~/.cargo

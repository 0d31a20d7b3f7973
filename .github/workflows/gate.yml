# Runs the quick steps of the gate for each pull request, and all steps on main and for a release.
# Both include the compatibility checks of the step `released`.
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
      # Both kinds of runs use the same image, so that a pull request can start with what main has compiled.
      - uses: actions/cache/restore@v6
        id: cache
        with:
          path: |
            ~/.cargo/registry
            target
          key: gate-${{ hashFiles('.ci/gate.Dockerfile') }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
          restore-keys: gate-${{ hashFiles('.ci/gate.Dockerfile') }}-
      - name: Install Rust and the other tools
        run: docker build --tag gate - < .ci/gate.Dockerfile
      - name: Run the steps
        id: gate
        env:
          STEPS: ${{ github.event_name == 'pull_request' && 'quick' || 'all' }}
        # The lab needs a privileged container. The step `image` uses the runner's Engine, and mounts files from /tmp.
        run: |
          mkdir -p ~/.cargo/registry target
          trap 'sudo chown -R "$USER" target ~/.cargo' EXIT
          docker run --rm --init --privileged --cgroupns host --env CI \
            --volume "$PWD:/swarm-plan" --volume ~/.cargo/registry:/usr/local/cargo/registry \
            --volume /var/run/docker.sock:/var/run/docker.sock --volume /tmp:/tmp \
            gate .ci/run "$STEPS"
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.gate.outcome != 'skipped' && steps.cache.outputs.cache-hit != 'true' }}
        with:
          path: |
            ~/.cargo/registry
            target
          key: ${{ steps.cache.outputs.cache-primary-key }}

# Runs the tests on macOS and Windows. `gate.yml` runs them on Linux.
name: test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions: {}
defaults: {run: {shell: bash}}
env:
  RUSTUP_TOOLCHAIN: "1.100"
concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions: {contents: read}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            target
          key: test-${{ runner.os }}-${{ env.RUSTUP_TOOLCHAIN }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --no-self-update
      - name: Run the tests
        run: |
          cargo test --locked --workspace --no-fail-fast
          cargo test --locked --workspace --test tests -- --ignored ::slow_
        # The gate runs every case only on Linux.
        env: {SWARM_PLAN_SWEEP: cases}
      - name: Resolve paths on the real file system
        run: |
          mkdir -p "$RUNNER_TEMP/shop/stacks" "$RUNNER_TEMP/shop/secrets"
          echo example > "$RUNNER_TEMP/shop/secrets/key.txt"
          echo LEVEL=info > "$RUNNER_TEMP/shop/app.env"
          cat > "$RUNNER_TEMP/shop/stacks/stack.yml" << 'YAML'
          services:
            web: {image: "nginx:1.27", env_file: ../app.env, secrets: [key]}
          secrets:
            key: {file: ../secrets/key.txt}
          YAML
          cargo run --locked -- specs -c "$RUNNER_TEMP/shop/stacks/stack.yml" > "$RUNNER_TEMP/specs.json"
          grep LEVEL=info "$RUNNER_TEMP/specs.json"

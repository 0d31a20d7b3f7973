# Publishes a release from a tag such as `v0.1.0`. The program is compiled once per platform, for its archive, wheel,
# npm package, VS Code extension and image. Each job skips what is already published, so a failed run can be repeated.
# Nothing is published before all tests have passed. A manual run builds and tests, and publishes nothing.
# RELEASING.md describes the setup before the first release.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions: {}
defaults: {run: {shell: bash}}
env:
  RUSTUP_TOOLCHAIN: "1.100"
jobs:
  gate:
    uses: ./.github/workflows/gate.yml
    permissions: {contents: read}

  test:
    uses: ./.github/workflows/test.yml
    permissions: {contents: read}

  build:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-24.04, target: x86_64-unknown-linux-musl}
          - {runner: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl}
          - {runner: macos-latest, target: x86_64-apple-darwin}
          - {runner: macos-latest, target: aarch64-apple-darwin}
          - {runner: windows-latest, target: x86_64-pc-windows-msvc}
    runs-on: ${{ matrix.runner }}
    permissions: {contents: read}
    env:
      TARGET: ${{ matrix.target }}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - name: The tag is the version
        if: github.event_name == 'push'
        run: grep -x "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - name: A C compiler for musl
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update -qq && sudo apt-get install -y -qq musl-tools
          echo TARGET_CC=musl-gcc >> "$GITHUB_ENV"
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --no-self-update
      - run: rustup target add "$TARGET"
      - run: cargo build --profile dist --locked --target "$TARGET"
      - name: Packages
        run: |
          program=target/$TARGET/dist/swarm-plan
          [ "$RUNNER_OS" != Windows ] || program+=.exe
          "$program" config -c fixtures/readme/shop/1/stack.yml
          # The artifacts are merged into one folder, so only one of them may have the launcher for npm.
          options=(--target "$TARGET" --out dist)
          [ "$TARGET" = x86_64-unknown-linux-musl ] || options+=(--no-launcher)
          python3 .ci/package.py "$program" "${options[@]}"
      - uses: actions/upload-artifact@v7
        with: {name: "${{ matrix.target }}", path: dist, if-no-files-found: error}

  # Builds what is made from the packages of several platforms, and publishes none of it.
  assemble:
    needs: build
    runs-on: ubuntu-24.04
    permissions: {contents: read}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/download-artifact@v8
        with: {path: dist, merge-multiple: true}
      - run: pipx run --spec 'twine>=6.1,<7' twine check --strict dist/*.whl
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --no-self-update
      - run: cargo package --workspace --locked --no-verify
      - uses: actions/setup-node@v7
        with: {node-version: 26, package-manager-cache: false}
      - name: One extension for each platform, with its program, and one without
        working-directory: editors/vscode
        run: npm run package -- ../../dist/npm-swarm-plan-{linux,darwin,win32}-*.tgz
      - uses: actions/upload-artifact@v7
        with: {name: vscode, path: editors/vscode/*.vsix, if-no-files-found: error}
      - uses: docker/setup-qemu-action@99012661954931238ded8c8b007157a8430204e1 # v4.4.0
      - name: The image
        run: |
          mkdir -p programs/amd64 programs/arm64
          tar xzf dist/swarm-plan-x86_64-unknown-linux-musl.tgz -C programs/amd64
          tar xzf dist/swarm-plan-aarch64-unknown-linux-musl.tgz -C programs/arm64
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 --build-context programs=programs .

  # Every job that publishes needs this one.
  ready:
    needs: [gate, test, assemble]
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    steps:
      - run: echo "Publishing $GITHUB_REF_NAME"

  archives:
    needs: ready
    runs-on: ubuntu-24.04
    permissions: {contents: write}
    steps:
      - uses: actions/download-artifact@v8
        with: {path: dist, merge-multiple: true}
      - run: |
          gh release view "$GITHUB_REF_NAME" > /dev/null 2>&1 || gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes
          gh release upload "$GITHUB_REF_NAME" --clobber dist/swarm-plan*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  # This workflow is a trusted publisher at PyPI, npm and crates.io, so it needs no passwords.
  wheels:
    needs: ready
    runs-on: ubuntu-24.04
    environment: release
    permissions: {id-token: write}
    steps:
      - uses: actions/download-artifact@v8
        with: {path: dist, merge-multiple: true}
      - run: pipx run --spec 'twine>=6.1,<7' twine upload --non-interactive --skip-existing dist/*.whl

  npm:
    needs: ready
    runs-on: ubuntu-24.04
    environment: release
    permissions: {id-token: write}
    steps:
      - uses: actions/download-artifact@v8
        with: {path: dist, merge-multiple: true}
      - uses: actions/setup-node@v7
        with: {node-version: 26, package-manager-cache: false}
      - name: Publish the programs, and then the package that depends on them
        run: |
          for package in dist/npm-swarm-plan-[a-z]*.tgz dist/npm-swarm-plan-[0-9]*.tgz; do
            name=$(tar -xOzf "$package" package/package.json | jq -r '.name + "@" + .version')
            if [ -n "$(npm view "$name" version 2> /dev/null)" ]; then
              echo "$name is already published"
            else
              npm publish --access public "./$package"
            fi
          done

  vscode:
    needs: ready
    runs-on: ubuntu-24.04
    environment: release
    permissions: {contents: read, id-token: write}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/download-artifact@v8
        with: {name: vscode, path: editors/vscode}
      - uses: actions/setup-node@v7
        with: {node-version: 26, package-manager-cache: false}
      - id: package
        working-directory: editors/vscode
        run: npm ci --no-audit --no-fund
      # Each marketplace is tried even if an earlier step of publishing failed.
      - name: Sign in to Microsoft Entra ID
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          allow-no-subscriptions: true
      - name: Visual Studio Marketplace
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        working-directory: editors/vscode
        run: npx vsce publish --skip-duplicate --azure-credential --packagePath ./*.vsix
      - name: Open VSX
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        working-directory: editors/vscode
        run: npx --yes ovsx@1 publish --skip-duplicate --packagePath ./*.vsix
        env:
          OVSX_PAT: ${{ secrets.OVSX_PAT }}

  crate:
    needs: ready
    runs-on: ubuntu-24.04
    environment: release
    permissions: {contents: read, id-token: write}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --profile minimal --no-self-update
      - uses: rust-lang/crates-io-auth-action@3268eb413133e2960fa4ae0e963ca76380c54cd9 # v1.0.6
        id: registry
      - run: |
          python3 .ci/readme.py > "$RUNNER_TEMP/README.md"
          cp "$RUNNER_TEMP/README.md" README.md
          for crate in swarm-plan-core swarm-plan-lint swarm-plan-project swarm-plan; do
            if cargo info --registry crates-io "$crate@${GITHUB_REF_NAME#v}" > /dev/null 2>&1; then
              echo "$crate is already published"
            else
              cargo publish --package "$crate" --locked --no-verify --allow-dirty
            fi
          done
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.registry.outputs.token }}

  image:
    needs: ready
    runs-on: ubuntu-24.04
    permissions: {contents: read, packages: write}
    steps:
      - uses: actions/checkout@v7
        with: {persist-credentials: false}
      - uses: actions/download-artifact@v8
        with: {path: dist, merge-multiple: true}
      - uses: docker/setup-qemu-action@99012661954931238ded8c8b007157a8430204e1 # v4.4.0
      - name: Build the image from the compiled programs
        run: |
          mkdir -p programs/amd64 programs/arm64
          tar xzf dist/swarm-plan-x86_64-unknown-linux-musl.tgz -C programs/amd64
          tar xzf dist/swarm-plan-aarch64-unknown-linux-musl.tgz -C programs/arm64
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 --build-context programs=programs \
            --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:latest" --push .
        env:
          TOKEN: ${{ github.token }}

#!/usr/bin/env bash
# Tests the packaged extension in VS Code (code-server), controlled through a browser.
# Usage: run.sh PROGRAM [PICTURES]. Installs code-server from npm into a cache directory. Needs Chromium.
set -euo pipefail
program=$(realpath "$1")
pictures=$(realpath -m "${2:-/tmp/swarm-plan-pictures}")
here=$(cd "$(dirname "$0")" && pwd)
project=$(cd "$here/../../.." && pwd)
tools="${XDG_CACHE_HOME:-$HOME/.cache}/swarm-plan-vscode"
packages=$(mktemp -d)
trap 'rm -rf "$packages"' EXIT

missing() { echo "npm gives no $1, so the extension is not tested" >&2; exit 1; }
if ! cmp --quiet "$here/package.json" "$tools/ready"; then
    rm -rf "$tools"
    mkdir -p "$tools"
    cp "$here/package.json" "$tools"
    quiet=(--ignore-scripts --no-audit --no-fund --loglevel=error)
    npm install --prefix "$tools" "${quiet[@]}" --no-package-lock || missing code-server
    # Replaces code-server's install script, without compiling native modules.
    npm install --prefix "$tools/node_modules/code-server/lib/vscode" "${quiet[@]}" --omit=dev || missing "parts of VS Code"
    (cd "$tools/node_modules/node" && node installArchSpecificPackage.js > /dev/null)
    cp "$here/package.json" "$tools/ready"
fi
command -v chromium > /dev/null || { apt-get update -qq && apt-get install -y -qq chromium > /dev/null; }

# Stripping symbols shrinks a debug build to a third of its size.
strip -o "$packages/swarm-plan" "$program"
python3 "$project/.ci/package.py" "$packages/swarm-plan" --out "$packages" > /dev/null
cd "$project/editors/vscode"
# The test serves the npm package itself, so the extension may offer to download it.
SWARM_PLAN_PUBLISHED=true npm run package --silent -- "$packages"/npm-swarm-plan-*-*-*.tgz > "$packages/log" 2>&1 || { cat "$packages/log" >&2; exit 1; }
mv ./*.vsix "$packages"
mkdir -p "$pictures"
node "$here/run.mjs" "$tools" "$packages" "$pictures"

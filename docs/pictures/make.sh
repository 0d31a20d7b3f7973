#!/usr/bin/env bash
# Redraws the pictures in this directory from the real output of the program.
#
# Usage: make.sh PROGRAM [NAME…], with the names check, plan, diff, map, comment and editor. The default is all but
# editor, which installs and starts VS Code. map shows the stack of the tutorial.
# Needs Chromium, npm, and the fonts DejaVu and Noto Color Emoji. As root on Debian, it installs those that are missing.
set -euo pipefail
program=$(realpath "$1")
shift
[ $# -gt 0 ] || set -- check plan diff map comment
here=$(cd "$(dirname "$0")" && pwd)
project=$(cd "$here/../.." && pwd)
tools="$project/target/tools/browser"

has_font() { [ -n "$(fc-list "$1" 2> /dev/null)" ]; }

missing=()
command -v chromium > /dev/null || missing+=(chromium)
command -v npm > /dev/null || missing+=(npm)
has_font "DejaVu Sans Mono" || missing+=(fontconfig fonts-dejavu-core)
# Without it, the symbols in the comment are drawn as empty boxes.
has_font "Noto Color Emoji" || missing+=(fonts-noto-color-emoji)
if [ ${#missing[@]} -gt 0 ]; then
    echo "Installing ${missing[*]}" >&2
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" > /dev/null
fi

mkdir -p "$tools"
cp "$project/tests/browser/package.json" "$tools"
npm install --prefix "$tools" --silent --ignore-scripts --no-audit --no-fund --no-package-lock
node "$here/draw.mjs" "$program" "$tools" "$@"

if [[ " $* " == *" editor "* ]]; then
    ONLY="lenses follow" bash "$project/tests/editors/vscode/run.sh" "$program" "$tools/pictures"
    cp "$tools/pictures/editor.png" "$here"
fi

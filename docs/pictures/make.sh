#!/usr/bin/env bash
# Redraws the pictures in this directory from the real output of the program.
#
# Usage: make.sh PROGRAM [NAME…], with the names check, plan, diff, map, comment and editor. The default is all but
# editor, which installs and starts VS Code. map shows the stack of the tutorial.
# Needs Chromium, npm, and a font with emoji for the comment.
set -euo pipefail
program=$(realpath "$1")
shift
[ $# -gt 0 ] || set -- check plan diff map comment
here=$(cd "$(dirname "$0")" && pwd)
project=$(cd "$here/../.." && pwd)
tools="$project/target/tools/browser"

mkdir -p "$tools"
cp "$project/tests/browser/package.json" "$tools"
npm install --prefix "$tools" --silent --ignore-scripts --no-audit --no-fund --no-package-lock
node "$here/draw.mjs" "$program" "$tools" "$@"

if [[ " $* " == *" editor "* ]]; then
    ONLY="lenses follow" bash "$project/tests/editors/vscode/run.sh" "$program" "$tools/pictures"
    cp "$tools/pictures/editor.png" "$here"
fi

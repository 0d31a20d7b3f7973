#!/usr/bin/env bash
# Tests the plugins in editors/ with real editors: findings, completion, rename, fixes, formatting and code lenses.
# Usage: run.sh PROGRAM [NVIM…]. Needs the given Neovim executables, and Emacs with eglot and yaml-mode.
set -euo pipefail
program=$(realpath "$1")
shift
[ $# -gt 0 ] || set -- nvim
here=$(cd "$(dirname "$0")" && pwd)
project=$(cd "$here/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/bin" "$work/home"
ln -s "$program" "$work/bin/swarm-plan"
export PATH="$work/bin:$PATH" HOME="$work/home" XDG_CONFIG_HOME="$work/home" XDG_DATA_HOME="$work/home" XDG_STATE_HOME="$work/home" XDG_CACHE_HOME="$work/home"

# Recreates the example repository. The committed stack is valid, and the working copy has an error.
fresh() {
    rm -rf "$work/shop"
    cp -r "$here/shop" "$work/shop"
    sed -i "$mend" "$work/shop/stack.yml"
    git -C "$work/shop" init --quiet
    git -C "$work/shop" add .
    git -C "$work/shop" -c user.name=test -c user.email=test@example.org commit --quiet --message first
    cp "$here/shop/stack.yml" "$work/shop"
}
mend='s/db: {condition: .*}/- db/'

neovim() {
    PLUGIN="$project/editors/neovim" timeout 60 "$1" --headless -u "$here/init.lua" -i NONE -n \
        "$work/shop/stack.yml" -c "luafile $here/neovim.lua" 2>&1
}

emacs_() {
    PLUGIN="$project/editors/emacs" STACK="$work/shop/stack.yml" timeout 60 emacs --batch -q -l "$here/emacs.el" 2>&1
}

# Runs the test of one editor. Arguments: COMMAND…
way() {
    fresh
    export PATIENCE=20
    "$@" > "$work/out" || { cat "$work/out" >&2; exit 1; }
    tail -n 1 "$work/out"
    # Checks that the test can fail: with a valid stack, it must miss the expected finding.
    fresh
    export PATIENCE=3
    sed -i "$mend" "$work/shop/stack.yml"
    ! "$@" > "$work/out" || { echo "$* finds what is not there" >&2; exit 1; }
    grep -q 'depends_on is found in line 5' "$work/out" || { cat "$work/out" >&2; exit 1; }
}

for it in "$@"; do
    way neovim "$(command -v "$it")"
done
way emacs_

# A revision that cannot be read gets its cause, and the command that helps.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' > stack.yml
commit
git branch release
echo '# Reviewed.' >> stack.yml; commit
git clone -q "$PWD" "$HOME/full"; git clone -q --depth 1 "file://$PWD" "$HOME/shallow"
cd "$HOME/full"
attempt check --new=release; exits 2; says 'use `origin/release`'
attempt diff release; exits 2; says 'use `origin/release`'
run diff HEAD~1; exits 0; says 'no changes'
cd "$HOME/shallow"
attempt diff --git HEAD~1; exits 2; says 'git fetch --unshallow'
attempt check --new=release; exits 2
eval "$(grep -o 'git fetch[^`]*' <<< "$out")" 2> /dev/null
run check --new=origin/release; exits 0
attempt diff; exits 2; says '--git HEAD'

# The two items are equal only while EXTRA is unset. With it, Docker loads a file whose variables we cannot know.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'REGION=north' > app.env
fix_with() {
    printf 'services:\n  web:\n    image: example/web:1.0\n    env_file:\n      - %s\n      - %s\n' "$1" "$2" > stack.yml
    run check --fix
}
fix_with "\${EXTRA:-app.env}" app.env; says '1 more with .--fix --unsafe-fixes'
grep -q EXTRA stack.yml || fail 'a safe fix removed the file that EXTRA names'

export EXTRA=app.env
fix_with "\${EXTRA}" "\${EXTRA}"; says 'fixed 1 problem'

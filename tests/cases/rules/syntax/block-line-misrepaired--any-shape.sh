# Whatever a line of a script looks like, and however far it has slipped, no fix takes it out of its block.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh

# try HEADER LINE [NEXT]: the LINE follows the first one of the block that HEADER starts.
try() {
    printf 'services:\n  api:\n    image: example/api:1.4\n%b\n        migrate up\n%s\n%b    stop_grace_period: 20s\n' "$1" "$2" "${3:-}" > stack.yml
    run check; exits 1; says 'might belong to the block'; says 'stack.yml:7'
    run check --fix --unsafe-fixes
    grep -qxF -e "$2" -e "        ${2#"${2%%[! ]*}"}" stack.yml || fail "the fix has changed the line '$2': $(cat stack.yml)"
}

item='    command:\n      - |'
variable='    environment:\n      SCRIPT: |'
for line in 'exec serve' 'MODE=live' '--quiet' '-x' 'serve' '"serve"' '&& serve' 'db:5432'; do
    for indent in '    ' '      ' '       '; do
        try "$item" "$indent$line"
        try "$variable" "$indent$line"
        try "$item" "$indent$line" '        echo done\n'
    done
done
try "$variable" '       level: debug' '        echo done\n'

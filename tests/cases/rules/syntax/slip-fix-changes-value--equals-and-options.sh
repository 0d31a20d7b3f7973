# The repair of `=` keeps the text of a variable, and no fix takes the dash from an option such as `-jar`.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
for value in '|' null '~' '{"a":1}' '[a,b]'; do
    printf 'services:\n  web:\n    image: example/web:1.0\n    environment:\n      A: b\n      Z=%s\n' "$value" > stack.yml
    run check --fix --unsafe-fixes
    grep -qF "Z: '$value'" stack.yml || fail "Z=$value became $(tail -n 1 stack.yml)"
done

printf 'services:\n  web:\n    image: example/web:1.0\n    command:\n      - java\n      -jar\n      - app.jar\n' > stack.yml
run check --fix --unsafe-fixes; exits 1; says 'stack\.yml:6'
grep -q '^ *-jar$' stack.yml || fail "the fix has guessed"

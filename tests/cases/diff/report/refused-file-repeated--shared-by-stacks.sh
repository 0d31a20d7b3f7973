# Five stacks share a file that Docker refuses. Its finding is shown once, with their names.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example.org/web:1\n' | put stack.yml
for name in a b c d e; do echo "docker stack deploy -c stack.yml $name"; done | put deploy.sh
commit
echo '    prots: []' >> stack.yml
for format in human markdown; do
    run diff --git HEAD --format $format; exits 1; says 'a, b, c, d and e'
    [ "$(grep -c 'unknown key .prots' <<< "$out")" = 1 ] || fail "the finding is repeated"
done

# The revision can follow the stack, and an unknown branch gets the name of the real one.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1"}}' > stack.yml
echo 'docker stack deploy -c stack.yml production' > deploy.sh
commit
git branch -m master
sed -i s/web:1/web:2/ stack.yml
run diff production master; exits 0; says 'web:1 → 2'
run diff master production; exits 0; says 'web:1 → 2'
for words in main '--git main' main...HEAD mastre; do
    # shellcheck disable=SC2086
    attempt diff $words; exits 2; says 'did you mean .master.'
done

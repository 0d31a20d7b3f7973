# `--output` says that it saves no report, and replaces no stack file.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
commit
run diff main --format html -o ../d.html; exits 0; says '--format html > ../d.html'
run diff main --check ../d.html; exits 0
run diff main --format markdown -o ../d.json; exits 0; lacks 'saves JSON'
run diff main -o ../d.json; exits 0
attempt diff main -o stack.yml; exits 2; says 'stack.yml exists and has no saved changes'
attempt snapshot -H "unix://$PWD/none.sock" -o stack.yml; exits 2; says 'stack.yml exists and is not a snapshot'
attempt snapshot -H "unix://$PWD/none.sock" -o stack.yml --force; exits 2; says none.sock
git diff --exit-code

# The suggested command repeats only the files that it needs, not all of the commit.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' | tee stack.yml > blog.yml
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c blog.yml blog\n' > deploy.sh
commit
printf 'services:\n  web:\n    image: example/web:1.0\n    deploy: {replica: 2}\n' > stack.yml
sed -i s/1.0/1.1/ blog.yml
echo notes > notes.txt
git add -A
hook blog.yml notes.txt stack.yml; exits 1; says 'check --fix[a-z -]* stack\.yml` '; lacks 'notes\.txt'
read -ra words <<< "$(grep -oE 'check --fix.* stack\.yml' <<< "$out")"
run "${words[@]}"; exits 0
grep -q 'replicas: 2' stack.yml

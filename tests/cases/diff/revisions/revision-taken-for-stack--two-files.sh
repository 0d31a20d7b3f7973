# `HEAD~1` cannot be the name of a stack. `main` can, so it keeps that meaning.
. "$LIB/lib.sh"
. "$LIB/shop_script.sh"
echo 'services: {web: {deploy: {replicas: 2}}}' > more.yml; commit
sed -i s/1.4/1.5/ stack.yml; commit
run diff HEAD~1 -c stack.yml -c more.yml; exits 0; verdict ✓; says '1.4 → 1.5'
attempt diff main -c stack.yml; exits 2; says '--git main'

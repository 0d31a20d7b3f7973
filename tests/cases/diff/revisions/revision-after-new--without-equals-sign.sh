# `--new main` means `--new=main`, unless a stack or a path has that name.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.0"}}' | put app/stack.yml
echo 'docker stack deploy -c app/stack.yml shop' > deploy.sh
commit
git branch shop; git branch app; git switch -q -c topic
echo 'services: {web: {image: "example/web:1.0", port: [80]}}' > app/stack.yml
commit
run check --new main; exits 1; says 'adds 1 error'; says '--new=main'
run check --new HEAD~1 shop; exits 1
run check app/stack.yml --new main; exits 1
run check --changed --new main; exits 1
run check --new shop; exits 0
run check --new app; exits 0
attempt check --new nowhere; exits 2

# The repair of an indentation gets a tick, and no edits are guessed from the file that did not parse.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1\n      deploy:\n        replicas: 2\n' > stack.yml
commit
sed -i '4,5s/^  //' stack.yml
run diff HEAD; exits 0; verdict '✓ Docker no longer rejects shop'; lacks 'replicas|image'

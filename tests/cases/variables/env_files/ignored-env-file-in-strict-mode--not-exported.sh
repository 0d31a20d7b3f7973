# Without `set -a`, the plain assignments of a sourced file do not reach Docker, even if Git ignores the file.
. "$LIB/lib.sh"
echo .env > .gitignore
printf '. ./.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
commit

echo TAG=1.4 > .env
run check --strict; exits 1

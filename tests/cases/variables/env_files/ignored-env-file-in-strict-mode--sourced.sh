# In strict mode, a Git-ignored env file that the script loads provides its values, and a missing value is an error.
. "$LIB/lib.sh"
echo .env > .gitignore
printf 'set -a\n. ./.env\nset +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
echo 'services: {web: {image: "example/web:${TAG}"}}' > stack.yml
commit

echo TAG=1.4 > .env
run check --strict; exits 0
lacks 'unset-variable|dotenv-not-loaded'

echo TGA=1.4 > .env
run check --strict; exits 1
says unset-variable

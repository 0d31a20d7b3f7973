# The commit sets a variable in a `.env` that the deploy does not load. A `.env` that Git ignores is no change.
. "$LIB/lib.sh"
echo 'services: {api: {image: "example/api:1", environment: {MODE: "${MODE}"}}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
commit
echo MODE=fast > .env
git add -A
run check; says dotenv-not-loaded
hook .env; says dotenv-not-loaded
git rm -q --cached .env
echo .env > .gitignore
commit
run check --new; exits 0; lacks dotenv-not-loaded

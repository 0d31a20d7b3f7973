# A job writes all of `.env` from one secret, so `.env.example` names the variables. Nothing is said if a step may read the file.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.0
    environment: {DATABASE_HOST: "${DATABASE_HOST}"}
END
echo DATABASE_HOST= > .env.example
echo .env > .gitignore
with_step() {
    put .github/workflows/release.yml <<END
on: push
jobs:
  release:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: echo "\${{ secrets.SETTINGS }}" > .env
      - $1
      - run: docker stack deploy -c stack.yml shop
END
    run check --format json
}

for step in 'run: chmod 600 .env' 'run: docker pull example/api:1.0' 'uses: docker/login-action@v3'; do
    with_step "$step"; holds '"dotenv-not-loaded" in [it["rule"] for it in findings]'
done
for step in 'run: docker build .' 'run: docker compose pull' 'run: npm run migrate' 'uses: example/dotenv-action@v1' \
    'run: cat .env >> $GITHUB_ENV' 'run: cat .env | docker secret create settings -' 'uses: docker/build-push-action@v6'; do
    with_step "$step"; holds '"dotenv-not-loaded" not in [it["rule"] for it in findings]'
done

echo '    env_file: .env' >> stack.yml
with_step 'run: chmod 600 .env'; holds '"dotenv-not-loaded" not in [it["rule"] for it in findings]'

# A key counts if any part of the stack or the deploy script takes it, and is reported once. Samples and unused keys don't count.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api:
    image: example/api:1.4
    command: serve --upload-token ${UPLOAD_TOKEN}
    environment:
      SESSION_SECRET: ${SESSION_SECRET}
      DB_PASSWORD: ${DB_PASSWORD}
END
put deploy.sh <<'END'
echo "$REGISTRY_TOKEN" | docker login -u shop --password-stdin registry.example.org
docker stack deploy -c stack.yml shop
END
put .env <<'END'
UNUSED_TOKEN=Hn4rXw72mQzcLp8v
UPLOAD_TOKEN=Vq7nWd42kLpsTg5m
REGISTRY_TOKEN=Rw6kPd29xMnbLm8v # OLD_TOKEN=Zt5wqK69fNsB3xJd
SESSION_SECRET=9c1e7a40d3b85f2671ea04c9b7d2583f
DB_PASSWORD=postgres
END
commit
lines='sorted(it["range"]["start"]["line"] for it in findings if it["rule"] == "secret-in-env-file")'
run check --format json; holds "$lines == [2, 3, 4]"
holds 'any(it["help"].startswith("keep this env file out of Git") for it in errors)'
run check --show info; lacks 'Zt5wqK69|Hn4rXw72|Vq7nWd42|Rw6kPd29|9c1e7a40'

sed -i s/api:1.4/api:1.5/ stack.yml
run diff HEAD; lacks 'secret-in-env-file'

# Once the deploy loads the file, the service really gets the weak password.
sed -i '1i set -a; . ./.env; set +a' deploy.sh
run check --format json; holds "$lines == [2, 3, 4, 5]"

git rm -qf deploy.sh
run check --format json; holds "$lines == [2, 4]"

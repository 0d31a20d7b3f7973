# The new hash is a safe fix for two environments, until they have different contents or another stack uses the name.
. "$LIB/lib.sh"
put deploy.sh <<'END'
docker --context staging stack deploy -c stack.yml -c stack.staging.yml shop
docker --context production stack deploy -c stack.yml -c stack.production.yml shop
END
put app.toml <<< "size = 50"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [{source: app, target: /etc/app.toml}]
configs:
  app:
    file: ./app.toml
END
put stack.staging.yml <<< "services: {web: {deploy: {replicas: 1}}}"
put stack.production.yml <<< "services: {web: {deploy: {replicas: 3}}}"
commit
put app.toml <<< "size = 60"
run check --new --fix --unsafe-fixes
grep -q 'name: shop_app_v2$' stack.yml || fail "the config has no new name"

name() { echo "app.$(sha256sum app.toml | cut -c1-12)"; }
sed -i "s/shop_app_v2/$(name)/" stack.yml
commit
put app.toml <<< "size = 70"
hook; once 'note:'; says 'check --fix .*--new'; lacks unsafe
run check --new --fix; verdict ✓
grep -q "name: $(name)$" stack.yml || fail "the name lacks the new hash"
commit

# stays_unfixed: an edit of the config needs `--unsafe-fixes`.
stays_unfixed() {
    commit
    put app.toml <<< "size = 80"
    hook; says unsafe-fixes
    run check --new --fix
    git diff --quiet stack.yml || fail "a plain fix has renamed the config"
    git reset -q --hard HEAD~
}
put small.toml <<< "size = 1"
echo "configs: {app: {file: ./small.toml}}" >> stack.staging.yml
stays_unfixed

echo "docker --context production stack deploy -c blog.yml blog" >> deploy.sh
put blog.yml <<END
services: {pages: {image: "example/pages:2", configs: [app]}}
configs: {app: {external: true, name: $(name)}}
END
stays_unfixed

echo "set -a; . ./blog.env; docker --context production stack deploy -c blog.yml blog" >> deploy.sh
put blog.env <<< "APP=$(name)"
put blog.yml <<'END'
services: {pages: {image: "example/pages:2", configs: [app]}}
configs: {app: {external: true, name: "${APP}"}}
END
stays_unfixed

# The variable stays, and the hash follows the content.
# shellcheck disable=SC2016
sed -i 's/name: app/name: ${STAGE:-live}_app/' stack.yml
commit
put app.toml <<< "size = 90"
hook; says "_$(name)"; lacks _v2

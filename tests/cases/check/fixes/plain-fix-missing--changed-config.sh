# An unsafe fix renames an edited config. If stacks share the file, its key changes instead of its name.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site]
  api:
    image: example/api:1.4
    configs:
      - source: site
configs:
  site:
    file: ./site.conf
END
edit_and_fix() {
    commit; echo more >> site.conf
    run check --new; says 'unsafe-fixes'
    run check --new --fix; git diff --quiet stack.yml || fail 'the fix is not safe'
    run check --new --fix --unsafe-fixes; lacks config-content-changed
    run diff HEAD; exits 0
    out=$(cat stack.yml)
}
echo one > site.conf
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
edit_and_fix; says 'name: shop_site_v2'
edit_and_fix; says 'name: shop_site_v3'

sed -i /name:/d stack.yml
echo 'docker stack deploy -c stack.yml outlet' >> deploy.sh
edit_and_fix; says 'source: site_v2, target: site}.*source: site_v2 target: site configs: site_v2:'

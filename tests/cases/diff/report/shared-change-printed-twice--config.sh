# The fix for a changed config in a shared file must not put the name of one stack into that file.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [{source: site, target: /etc/site.conf}]
configs:
  site: {file: ./site.conf}
END
echo 'workers = 2' > site.conf
for name in prod staging; do echo "docker stack deploy -c stack.yml $name"; done > deploy.sh
commit
echo 'workers = 4' > site.conf
run diff --git HEAD; exits 1; verdict '✗ Docker will reject prod and staging'; says 'new key, such as `site_v2`'; lacks 'name: '
[ "$(grep -c 'help:' <<< "$out")" = 1 ] || fail 'the fix is not printed once'
run diff --git HEAD --format json; lacks 'name: (prod|staging)_site'
sed -i 's/source: site/&_v2/; s/^  site:/  site_v2:/' stack.yml
run diff --git HEAD; exits 0; verdict ✓; says '^prod and staging \(stack.yml\) ↻ web will restart'

# doco-cd resolves `include`, so the included services belong to the stack, and their mistakes are found.
. "$LIB/lib.sh"
printf 'name: shop\nswarm: {enabled: true}\n' > .doco-cd.yml
put compose.yml <<'END'
include: [parts/cache.yml]
services:
  api: {image: "example/api:1.4", ports: ["80:80"], configs: [settings]}
configs:
  settings: {content: "level=warn"}
END
put parts/cache.yml <<'END'
services:
  cache: {image: "memcached:1.6.30", deploy: {placement: {constraints: [node.role == manager]}}}
END
commit
run check --format json; exits 0; holds 'len(report["stacks"]) == 1 and not errors'
sed -i s/1.6.30/1.6.31/ parts/cache.yml
run diff HEAD --format json; holds 'outcomes["shop_cache"] == "restart"'
sed -i s/placement/placment/ parts/cache.yml
run check; exits 1; says 'parts/cache\.yml:2'

# The first file needs no services of its own.
git checkout -q .
echo 'include: [parts/cache.yml]' > compose.yml
run plan; exits 0; says cache
run check --format json; checked compose.yml

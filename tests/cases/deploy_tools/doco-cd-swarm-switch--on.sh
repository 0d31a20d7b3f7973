# With `swarm.enabled: true`, a file that looks like Compose is a stack. A nested configuration can turn that off.
. "$LIB/lib.sh"
printf 'working_dir: apps\nauto_discovery: true\nswarm: {enabled: true}\n' | put .doco-cd.yml
for name in shop tools; do
    put apps/$name/compose.yml <<'END'
services:
  web:
    image: example/web:1.4
    container_name: web
    depends_on:
      queue: {condition: service_healthy}
  queue:
    image: example/queue:1.1
END
done
echo 'swarm: {enabled: false}' | put apps/tools/.doco-cd.yml
commit
run check --format json
holds '[it["name"] for it in report["stacks"]] == ["shop"] and errors'

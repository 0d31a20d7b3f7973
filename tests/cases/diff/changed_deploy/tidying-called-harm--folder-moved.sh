# A folder moves in the repository. The mounted path of the node and the content stay the same.
. "$LIB/lib.sh"
put apps/files/stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: ["/srv/swarm/apps/files/settings.json:/settings.json"]
    deploy: {replicas: 1}
END
echo '{}' > apps/files/settings.json
commit
mkdir swarm
git mv apps swarm/apps
git add -A
run check --new --format json
holds 'report["stacks"] and not errors + warnings'

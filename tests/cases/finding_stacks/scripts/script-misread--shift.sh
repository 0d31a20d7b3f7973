# After `shift`, the first argument is another one, so the file does not give the stack its name.
. "$LIB/lib.sh"
put stacks/blue.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {replicas: 2}
END
put deploy.sh <<'END'
#!/bin/sh
color=$1
shift
docker stack deploy -c "stacks/$color.yml" "${1:-shop}"
END
commit
run check --format json
holds '[it["name"] for it in report["stacks"]] == ["shop"]'

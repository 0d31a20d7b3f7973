# A POSIX script has no arrays, so it collects the files with `set --`. The stack is `orchard`, with both files.
. "$LIB/lib.sh"
put docker-stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy: {replicas: 2}
END
put ops/docker-stack.mail.yml <<'END'
services:
  web:
    environment: {MAIL_HOST: mail.example.org}
    deploy: {replicas: 3}
END
put ops/release.sh <<'END'
#!/bin/sh
set -eu
cd "$(dirname "$0")/.."
set -- -c docker-stack.yml -c ops/docker-stack.mail.yml
docker stack deploy "$@" orchard
END
commit
run check --format json
holds '[(it["name"], len(it["files"])) for it in report["stacks"]] == [("orchard", 2)]'

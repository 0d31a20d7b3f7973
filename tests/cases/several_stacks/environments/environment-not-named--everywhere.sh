# Two swarms call their stack `shop`. Each report says which of them it means, however long it is.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example.org/web:1
    ports: ["80:80"]
  db:
    image: postgres:15
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: [data:/var/lib/postgresql/data]
volumes: {data: {}}
secrets: {db: {external: true}}
END
printf 'services:\n  web: {deploy: {replicas: 1}}\n' | put staging.yml
put production.yml <<'END'
services:
  web: {deploy: {replicas: 3}}
  db: {deploy: {placement: {constraints: [node.hostname == a]}}}
END
put nodes.yml <<'END'
nodes:
  - {name: a, role: manager, cpus: 2, memory: 4G}
  - {name: b, role: worker, cpus: 2, memory: 4G}
END
put deploy.sh <<'END'
docker --context staging stack deploy -c stack.yml -c staging.yml shop
docker --context production stack deploy -c stack.yml -c production.yml shop
END
commit
run ports production; says 'shop \(production\):'
run ports production --format json; holds 'report["labels"] == ["shop (production)"]'
run plan production --maintenance --format json; holds 'report["labels"] == ["shop (production)"]'
run diff production --git HEAD --format json; holds 'report["label"] == "shop (production)"'

sed -e 's/web:1/web:2/; s/postgres:15/postgres:15.9/' stack.yml > edited && mv edited stack.yml
run diff --git HEAD; says 'production.yml\)[^(]*web will restart one task at a time'; lacks 'db and db'

# A finding in a shared file names the stack that has it.
put staging.yml <<'END'
services:
  web: {privileged: true, restart: always, container_name: web, network_mode: host, cap_add: [ALL]}
  proxy: {image: portainer/portainer, environment: {API_PASSWORD: k8Jq2mZp7Lw4}, volumes: ["/:/host"]}
  cache: {image: "redis:7", ports: ["6379:6379"]}
END
run check; says 'local-volume-unpinned.*applies to shop \(staging\)'; once 'own local volumes'

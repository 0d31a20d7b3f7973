# A secret in a variable, a volume that matters only with more nodes, and a name that nothing calls are only counted.
. "$LIB/lib.sh"
for name in shop blog; do
    echo "docker stack deploy -c $name.yml $name" >> deploy.sh
    put $name.yml <<'END'
services:
  db:
    image: postgres:17
    environment: {POSTGRES_PASSWORD: "${DB_PASSWORD}"}
    volumes: ["rows:/var/lib/postgresql/data"]
    networks: [shared]
networks:
  shared: {external: true}
volumes:
  rows:
END
done
run check --show info; says secret-from-variable; says local-volume-unpinned; says alias-conflict
run check; verdict ✓; says 'suggestions: --show info'; lacks 'suggestion: '

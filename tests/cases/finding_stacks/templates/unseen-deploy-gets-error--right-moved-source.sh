# The script still looks in directories that have moved. Its processed file has another name, so the error stays.
. "$LIB/lib.sh"
put swarm/wiki/docker-compose.yml <<'END'
services:
  wiki:
    image: example/wiki:3.1
    networks: [front]
    deploy: {mode: global}
END
put local/wiki/docker-compose.yml <<'END'
services:
  wiki: {build: .}
END
put scripts/deploy.sh <<'END'
cd "$(dirname "$0")/../wiki" || exit 1
docker compose -f docker-compose.yml config > processed.yml
echo "version: '3.9' $(cat processed.yml)" > processed.yml
docker stack deploy -c processed.yml wiki
END
commit
run check
exits 1; says 'error: network .front.'

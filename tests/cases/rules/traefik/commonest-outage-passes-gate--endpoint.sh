# None of these leads to the Docker API.
. "$LIB/proxy_site.sh"
site; commit
endpoint() { git show HEAD:traefik.yml | sed "s|false|false, endpoint: '$1'|" > traefik.yml; }
endpoint tcp://127.0.0.1:2375; only_error docker-api-unreachable
endpoint tcp://manager.example.org:2377; only_error docker-api-unreachable
endpoint /var/run/docker.sock; only_error traefik-without-docker
endpoint unix:///tmp/docker.sock; only_error traefik-without-docker
endpoint unix:///run/docker.sock; run check; exits 0
says 'no (problems|errors or warnings)'

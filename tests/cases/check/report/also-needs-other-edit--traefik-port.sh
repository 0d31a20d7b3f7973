# A block must not give the port of one service to another that listens elsewhere.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
{
    printf 'services:\n  proxy:\n    image: traefik:v3.5\n    command: [--providers.swarm, "--entrypoints.web.address=:80"]\n'
    printf '    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]\n'
    printf '    deploy: {labels: [traefik.enable=false], placement: {constraints: [node.role == manager]}}\n'
    for service in site=80 docs=80 charts=3000; do
        printf '  %s:\n    image: example/web:1.4\n    ports: [%s]\n' "${service%=*}" "${service#*=}"
        printf '    deploy: {labels: ["traefik.http.routers.%s.rule=Host(`%s.example.org`)"]}\n' "${service%=*}" "${service%=*}"
    done
} > stack.yml
run check --select traefik-missing-port; once 'server.port=80`'; once 'server.port=3000`'; says 'also: .*docs'

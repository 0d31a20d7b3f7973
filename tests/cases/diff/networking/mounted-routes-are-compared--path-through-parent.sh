# The commit has the files of a mounted directory even if its path goes through `..`, so a removed middleware is noticed.
. "$LIB/lib.sh"
put proxy/stack.yml <<END
services:
  traefik:
    image: traefik:v3.7.1
    command: [--providers.swarm=true, --providers.file.directory=/routes, --entrypoints.web.address=:80]
    ports: ["80:80"]
    volumes: ["$PWD/proxy/../routes:/routes:ro", "/var/run/docker.sock:/var/run/docker.sock:ro"]
    deploy: {placement: {constraints: [node.role == manager]}}
  web:
    image: nginx:1.28
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.web.rule=Host(\`web.example.org\`)
        - traefik.http.routers.web.middlewares=zip@file
        - traefik.http.services.web.loadbalancer.server.port=80
END
echo 'docker stack deploy -c proxy/stack.yml proxy' > deploy.sh
put routes/zip.yml <<< 'http: {middlewares: {zip: {compress: {}}}}'
put routes/unused.yml <<< 'http: {middlewares: {unused: {compress: {}}}}'
put routes/other.yml <<< 'http: {middlewares: {other: {compress: {}}}}'
commit

git rm -q routes/unused.yml
hook
exits 0

git rm -q routes/zip.yml
hook
exits 1; says traefik-reference-unknown

# Another file has to declare the volume, and it might connect the services too.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {API_URL: "http://api:8000"}
    networks: [front]
    volumes: ["pages:/srv/pages"]
    privileged: true
  api:
    image: example/api:1.4
networks:
  front: {}
END
echo 'volumes: {pages: {}}' > storage.yml
run check --show info; says 'info: .web. cannot connect'; says 'warning: Swarm ignores .privileged'
cat storage.yml >> stack.yml
run check; says 'warning: .web. cannot connect'

# The script downloads the file that has the image, and runs an unknown program on this one.
echo 'services: {web: {hostname: web}}' > stack.yml
printf 'curl -O https://example.com/base.yml\nadd-sidecars stack.yml\ndocker stack deploy -c stack.yml -c base.yml shop\n' > deploy.sh
run check --show info --fail-on warning; exits 0; says image-missing

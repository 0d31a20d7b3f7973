# Traefik 3 has removed `swarmMode`, but `traefik:latest` was version 2 until April 2024.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml edge' | put deploy.sh
put stack.yml <<'END'
services:
  web: {image: 'example/web:1.4'}
END
commit 'Add the site'
cat >>stack.yml <<'END'
  proxy:
    image: traefik:latest
    command: [--providers.docker.swarmMode=true, '--entrypoints.web.address=:80']
    ports: ['80:80']
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy:
      placement: {constraints: [node.role == manager]}
END
GIT_COMMITTER_DATE=2022-05-01T12:00:00Z commit 'Add a proxy'
run diff --last 1
says 'this deploy would not have failed'; lacks swarmMode

GIT_COMMITTER_DATE=2024-05-01T12:00:00Z git -c user.name=test -c user.email=test@example.org commit -q --amend --no-edit
run diff --last 1
says 'this deploy would have failed'; says swarmMode

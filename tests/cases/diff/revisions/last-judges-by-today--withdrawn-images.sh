# Both images could be pulled in 2023, and neither can at the end of 2026.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
put stack.yml <<'END'
services:
  web: {image: 'example/web:1.4'}
END
commit 'Add the shop'
cat >>stack.yml <<'END'
  files: {image: 'minio/mc:RELEASE.2023-12-02T11-24-10Z'}
  proxy: {image: 'bitnami/nginx:1.25.3'}
END
GIT_COMMITTER_DATE=2023-12-12T12:00:00Z commit 'Add two services'
run diff --last 1 --format json
says 'Add two services'; lacks image-moved

GIT_COMMITTER_DATE=2026-12-12T12:00:00Z git -c user.name=test -c user.email=test@example.org commit -q --amend --no-edit
run diff --last 1 --format json
says 'minio/mc. was withdrawn'; says 'bitnami/nginx'

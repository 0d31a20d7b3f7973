# An unsafe fix turns `tmpfs` into mounts, unless an option would be lost.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes:
      - /etc/localtime:/etc/localtime:ro
    tmpfs:
      - /run
      - /cache:noexec,size=1m
  api:
    image: example/api:1.4
    tmpfs: /scratch
  jobs:
    image: example/jobs:1.4
    tmpfs: /build:exec
END
commit
run check --fix; git diff --quiet || fail 'the fix is not safe'
run check --fix --unsafe-fixes; exits 0
out=$(cat stack.yml)
says ':ro - type: tmpfs target: /run - type: tmpfs target: /cache tmpfs: size: 1048576 api:'
says 'volumes: - type: tmpfs target: /scratch'; says 'tmpfs: /build:exec'

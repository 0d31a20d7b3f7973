# An unsafe fix rewrites `- key: value` as a string.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      - TITLE=Shop: Home
    deploy:
      labels:
        - team: "shop" # the owner
        - release: 1.10
        - site: ${SITE:-main}
END
commit
run check --fix; git diff --quiet || fail 'the fix is not safe'
run check --fix --unsafe-fixes; exits 0
out=$(cat stack.yml)
says '"TITLE=Shop: Home"'; says 'team=shop # the owner'; says 'release=1.10'; says 'site=..SITE:-main'

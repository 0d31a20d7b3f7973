# The edit that restarts comes first, each label has a line, and Docker's own defaults are no edits.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1
    deploy: {replicas: 2}
END
commit
put stack.yml <<'END'
services:
  web:
    image: example/web:2
    deploy:
      replicas: 2
      update_config: {delay: 10s}
      labels:
        - traefik.http.routers.shop.entrypoints=https
        - traefik.http.routers.shop.priority=7
        - traefik.http.routers.shop.tls.certresolver=acme
END
run diff HEAD
says 'restart.* image: example/web:1 → 2 .* deploy.labels: .*traefik.http.routers.shop'
says 'traefik.http.routers.shop\.entrypoints=https'; says 'traefik.http.routers.shop\.priority=7'; says 'traefik.http.routers.shop\.tls.certresolver=acme'
says 'delay: 10s'; lacks 'failure_action|max_failure_ratio'

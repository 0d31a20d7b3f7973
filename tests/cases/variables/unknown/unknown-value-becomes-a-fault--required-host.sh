# A router whose rule needs a variable has a rule, whether that variable is unknown or missing.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.site-${COPY:-a}.rule=Host(`shop.example.org`)
        - traefik.http.routers.office-${COPY:-a}.entrypoints=https
        - traefik.http.routers.office-${COPY:-a}.rule=Host(`${HOST:?}`)
END
commit
run check; lacks 'no rule'
run check --strict; lacks 'no rule'; says 'required variable'

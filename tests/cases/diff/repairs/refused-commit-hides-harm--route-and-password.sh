# The push that fixes the typo is the first to deploy everything that came with it.
. "$LIB/hooks.sh"
shop
cat >> stack.yml <<'END'
    environment: {MODE: fast}
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: Host(`old.example.org`)
        traefik.http.services.web.loadbalancer.server.port: "80"
END
commit
sed -i 's/replicas/replica/; s/old\./new./; s/MODE: fast/MAIL_PASSWORD: Jd6-made-Up27w/' stack.yml; commit
sed -i s/replica/replicas/ stack.yml
hook; exits 0; says route-removed
ci_push; exits 1; says route-removed; says MAIL_PASSWORD; lacks Jd6-made

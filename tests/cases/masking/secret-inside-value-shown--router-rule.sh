# No report shows the old or the new token of a rule, written out or from a variable.
. "$LIB/hooks.sh"
shop
cat >> stack.yml <<'END'
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.routers.a.rule=Host(`a.example.org`) && Header(`X-Api-Token`, `k8jd72hsqp0old`)
        - traefik.http.routers.b.rule=Host(`b.example.org`) && Query(`token`, `${HOOK}`)
        - traefik.http.services.a.loadbalancer.server.port=9000
END
sed -i '1i export HOOK=w5Rt91zzUv4old' deploy.sh
commit
for edit in 's/k8jd72hsqp0old/n3xc55bbfg1new/; s/w5Rt91zzUv4old/y6Mm20ccTe8new/' 's/example.org/example.com/' /routers/d; do
    sed -i "$edit" stack.yml deploy.sh
    for words in 'diff main --format '{human,markdown,json,html} 'check --new -v'; do
        # shellcheck disable=SC2086
        run $words; exits 0; says shop; lacks 'k8jd72|n3xc55|w5Rt91|y6Mm20'
    done
done

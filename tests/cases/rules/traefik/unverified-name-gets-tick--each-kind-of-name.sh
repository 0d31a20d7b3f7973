# Traefik runs elsewhere. The names of the base have worked, so they are the likely spelling.
. "$LIB/proxy_site.sh"
shop
sed -i '/enable/a\        - traefik.http.routers.till.tls.certresolver=public' shop.yml
commit
for pair in outer/outr packed@file/pcked@file packed@file/packed@flie public/pubic; do
    git show HEAD:shop.yml | sed "s/=${pair%/*}/=${pair#*/}/" > shop.yml
    run check --new --fail-on warning; exits 1; says "${pair#*/}"; says "did you mean .${pair%/*}"
    run diff HEAD --new --fail-on warning; exits 1
    run check --new; exits 0
done

# A removed file is an error, unless the script allows for that or may create it.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    deploy:
      labels:
        - traefik.enable=true
        - traefik.http.services.web.loadbalancer.server.port=8000
        - traefik.http.routers.web.rule=Host(`${SITE}`)
END
echo SITE=shop.org > prod.env
printf 'set -ea\n. ./prod.env\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
commit
rm prod.env
run check --new; exits 1
run diff HEAD; exits 1; verdict ✗
sed -i '2i ./fetch-settings' deploy.sh
run check --new; exits 0
git checkout -q deploy.sh
sed -i '2s/^/[ -f prod.env ] \&\& /' deploy.sh
run check --new; exits 0

git checkout -q .
git mv stack.yml shop-stack.yml
run diff HEAD; exits 1; verdict ✗
sed -i '2i python3 build.py' deploy.sh
run check --new; exits 0

# A value in Windows-1252 is unknown. No command prints a guess for it, and a password is still found.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web:
    image: example/bakery:${TAG}
    environment:
      CITY: ${CITY}
      DB_PASSWORD: ${DB_PASSWORD}
YAML
printf '#!/bin/bash\nset -a\n. ./production.env\nset +a\ndocker stack deploy -c stack.yml shop\n' > deploy.sh
printf 'TAG=1.4\nCITY=K\xf6ln\n' > production.env
commit
run check -v
exits 0
says 'Not checked.*CITY'

attempt config -c stack.yml --env-file production.env
says 'CITY'
lacks $'\xef\xbf\xbd'

printf 'DB_PASSWORD=Vq7mTz29\xe4xKfw4Lp\n' >> production.env
git add -A
hook
exits 1
says 'DB_PASSWORD'
lacks 'Vq7mTz29|xKfw4Lp'

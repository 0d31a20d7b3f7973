# `diff` and the hook say in two plain sentences what the change affects.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {ZONE: "${ZONE}"}
END
put deploy.sh <<'END'
export ZONE=$(zone-tool east)
docker stack deploy -c stack.yml shop
END
commit
sed -i s/east/west/ deploy.sh
sentence='The change to deploy.sh was not checked\. It affects the deploy.s variable .ZONE.\.'
run diff HEAD; says "$sentence"
hook deploy.sh; says "$sentence"

# The last version that Docker accepts had no deploy script. The repair did not set its variables.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      SITE: ${SITE}
      ZONE: ${ZONE}
END
commit
put deploy.sh <<'END'
export SITE=example.org ZONE=east
docker stack deploy -c stack.yml shop
END
echo '    imag: web' >> stack.yml
commit
sed -i '$d' stack.yml
sed -i s/east/west/ deploy.sh
run diff HEAD; says 'ZONE=east → west'; lacks SITE

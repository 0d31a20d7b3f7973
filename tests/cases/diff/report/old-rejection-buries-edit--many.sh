# Old errors take one line after the new finding, and -v lists them all.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes: [one:/a, two:/b]
    networks: [inner]
  mail:
    image: example/mail:1
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i 's/web:1.4/web:1.5/' stack.yml
run diff HEAD; exits 1; once 'error:'; says '2 more errors'
says 'Docker still rejects shop; otherwise 1 service would restart with downtime'
run diff HEAD -v; says 'volume .one'; says 'volume .two'; says 'network .inner'; says 'rewritten-by'
sed -i '/mail/d' stack.yml
echo '    privileged: true' >> stack.yml
run diff HEAD; says 'privileged.*Existing error'

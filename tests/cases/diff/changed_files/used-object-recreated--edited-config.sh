# Swarm does not remove a config that a service uses. The script hides both failures, so the edit never arrives.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    configs: [site]
configs:
  site: {external: true}
END
echo 'title = Shop' | put site.conf
put deploy.sh <<'END'
docker config rm site || true
docker config create site site.conf || true
docker stack deploy -c stack.yml shop
END
commit
echo 'title = Store' | put site.conf
run diff HEAD; verdict not ✓; says site
says 'edit of `site.conf` will not be deployed.*deploy.sh:1'; lacks 'not checked'
hook; says 'will not be deployed'
run check; says 'cannot replace config `site`'

# The same goes for a secret from the standard input.
sed -i 's/config/secret/; s/site site.conf/site - < site.conf/' stack.yml deploy.sh
commit
echo 'title = Market' > site.conf
run diff HEAD; says 'secret `site` is in use'

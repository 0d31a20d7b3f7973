# The name of a setting can look like a host or a path. Its value stays hidden, and so does a signature in a second argument.
. "$LIB/lib.sh"

put stack.yml <<'YAML'
services:
  web:
    image: example/web:1.4
    configs: [site]
configs:
  site: {file: ./site.conf, name: site_v1}
YAML
echo 'workers 1' > site.conf
commit

put site.conf <<'CONF'
workers 2
System.setProperty("db.password.test", "plumtree");
props.put("api.key.dev", "peartree")
put("/db/password", "walnutgrove")
set api.key.eu cedargrove
ProxyPass /shop http://api/orders?sig=damsonfield
keyfile /etc/key maplemeadow
ssl_password_file /etc/site; # teaselpatch
ssl_password_file /etc/other;#hazelcopse
keyfile /etc/other ; quincerow
ProxyPass /api http://api:8080/ retry=0
fastcgi_pass php:9000; # the workers
forward_auth auth:9091 {
    header_up X-Api thistledown
}
CONF
sed -i 's/site_v1/site_v2/' stack.yml
run diff HEAD --verbose
says 'workers 2'
lacks 'plumtree|peartree|walnutgrove|cedargrove|damsonfield|maplemeadow|teaselpatch|thistledown|hazelcopse|quincerow'
says ':9000;'; lacks 'http://api|the workers'

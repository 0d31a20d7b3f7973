# Another stack uses the name, and a further middleware replaces nothing.
. "$LIB/proxy_site.sh"
shop
sed 's/till/blog/g; s/=outer/=inner/' shop.yml > blog.yml
echo 'docker stack deploy -c blog.yml blog' >> deploy.sh
commit
sed -i 's/=outer/=inner/; s/packed@file/&,limit@file/' shop.yml
run check --new --fail-on warning; exits 0
verdict ✓

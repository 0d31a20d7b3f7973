# Each deploy can give DOMAIN its own value, so the other stack does not take over the requests.
. "$LIB/proxy_site.sh"
site
sed -i 's/till.example.org/${DOMAIN}/' shop.yml
sed 's/till/blog/g' shop.yml > blog.yml
echo 'docker stack deploy -c blog.yml blog' >> deploy.sh
commit
sed -i 's/enable=true/enable=false/' shop.yml
run diff HEAD; says 'will no longer be reachable'; lacks 'blog_blog'

# A cell names every service, with its stack only where that is needed. Only a plan of several stacks counts a long list.
. "$LIB/costs.sh"
pinned() { echo 'services:'; for name; do echo "  $name: {image: example/app:1, deploy: {$(on oak)}}"; done; }
pinned service-{a..i} | put stack.yml
COLUMNS=60 run plan; says "stays down: $(printf 'service-%s, ' {a..h})service-i "
line ' {15}service-.*'

echo 'docker stack deploy -c blog.yml blog' >> deploy.sh
pinned blog cache | put blog.yml
run plan; says 'stays down: 11 services in blog, shop '
pinned cache db search | put stack.yml
run plan; says 'stays down: shop_cache, shop_db, search, blog, blog_cache '

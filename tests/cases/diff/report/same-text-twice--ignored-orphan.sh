# The shared command spares a service that a comment keeps, in the hook too.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
  feed: {image: "example/feed:1"}
  mail: {image: "example/mail:1"}
  search: {image: "example/search:1"}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i '/feed/d; /mail/d; /search/d; 1i # swarm-plan: ignore[orphaned-service: shop_mail] drains its queue' stack.yml
run diff HEAD; once 'service rm shop_feed shop_search`'; verdict '!'
hook stack.yml; once 'rule: orphaned-service'; says 'service rm shop_feed shop_search`'
run diff HEAD --fail-on warning; says 'orphaned-service: feed'; says 'orphaned-service: search'

# The change edits the source of an image whose tag comes from a variable, so the report names that variable beside another row.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo 'FROM node:22-alpine' | put feed/Dockerfile
echo 'start()' | put feed/main.js
put stack.yml <<'END'
services:
  cache:
    image: example/cache:1.4
  feed:
    image: example/feed:${FEED_TAG}
    build: feed
END
commit
sed -i 's/cache:1.4/cache:1.5/' stack.yml
run diff HEAD; says 'cache will restart'; lacks FEED_TAG
echo 'stop()' >> feed/main.js
run diff HEAD; says 'If FEED_TAG has changed, feed will restart'

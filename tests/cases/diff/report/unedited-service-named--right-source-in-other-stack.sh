# The change edits the source of an image of another stack, so the report names its variable.
. "$LIB/lib.sh"
printf 'services:\n  cache:\n    image: example/cache:1.4\n' > shop.yml
printf 'services:\n  feed:\n    image: example/feed:${TAG}\n' > blog.yml
echo 'docker stack deploy -c shop.yml shop' > deploy.sh
printf 'docker build -t example/feed:$TAG feed\ndocker push example/feed:$TAG\ndocker stack deploy -c blog.yml blog\n' >> deploy.sh
echo 'FROM node:22-alpine' | put feed/Dockerfile; echo 'start()' > feed/main.js; commit
echo 'stop()' >> feed/main.js; sed -i s/1.4/1.5/ shop.yml
run diff HEAD; says 'cache will restart'; says 'If TAG has changed, feed will restart'

# A value that is new in each deploy is named, also if its stack has no edit.
. "$LIB/lib.sh"
printf 'services:\n  cache:\n    image: example/cache:1.4\n' > shop.yml
printf 'services:\n  feed:\n    image: example/feed:${TAG}\n' > blog.yml
echo 'docker stack deploy -c shop.yml shop' > deploy.sh
echo 'TAG=$(git rev-parse --short HEAD) docker stack deploy -c blog.yml blog' >> deploy.sh; commit
sed -i s/1.4/1.5/ shop.yml
run diff HEAD; says 'cache will restart'; says TAG

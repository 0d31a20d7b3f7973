# Another script deploys the stack whose tag is the commit, and the change edits nothing of it. It gets no sentence.
. "$LIB/lib.sh"
printf 'services:\n  cache:\n    image: example/cache:1.4\n' > shop.yml
put blog.yml <<'END'
services:
  feed: {image: "example/feed:${TAG}"}
END
echo 'docker stack deploy -c shop.yml shop' > shop.sh
put blog.sh <<'END'
TAG=$(git rev-parse --short HEAD) docker stack deploy -c blog.yml blog
END
commit
sed -i s/1.4/1.5/ shop.yml
run diff HEAD; says 'cache will restart'; lacks 'TAG|feed'

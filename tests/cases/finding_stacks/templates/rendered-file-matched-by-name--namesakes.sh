# The whole path of a rendered file counts more than a committed file of its name. A path that nothing renders does not
# get the template of another stack.
. "$LIB/lib.sh"
for name in wiki mail; do
    echo "services: {$name: {image: 'example/$name:1.0'}}" | put templates/$name.yml
    echo "envsubst < templates/$name.yml > /srv/$name/stack.yml" >> render.sh
    echo "docker stack deploy -c /srv/$name/stack.yml $name" >> deploy.sh
done
echo "services: {blog: {image: 'example/blog:1.0'}}" | put blog/stack.yml
commit
run check --format json
holds '{(it["name"], *it["files"]) for it in report["stacks"]} == {("wiki", "templates/wiki.yml"), ("mail", "templates/mail.yml"), ("blog", "blog/stack.yml")}'

rm -r blog
echo "docker stack deploy -c /srv/forum/stack.yml forum" >> deploy.sh
commit
run check --format json
holds '{it["name"] for it in report["stacks"]} == {"wiki", "mail"}'

# An edit of a link's former target is listed, however Git is told to read patterns.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4", env_file: web.env}}' > stack.yml
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
echo LEVEL=1 > first.env
ln -s first.env web.env
commit
sed -i s/1.4/1.5/ stack.yml; commit 'Release'
echo LEVEL=2 > first.env; commit 'Edit the former target'
cp first.env second.env; ln -sf second.env web.env; commit 'Move the link'
echo LEVEL=3 > second.env; commit 'Edit the new target'

expected='new target.*former target.*Release'
run diff --last 5; says "$expected"
GIT_LITERAL_PATHSPECS=1 run diff --last 5; says "$expected"
GIT_NOGLOB_PATHSPECS=1 run diff --last 5; says "$expected"

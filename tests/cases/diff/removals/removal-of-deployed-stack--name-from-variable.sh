# The new command takes its name from the pipeline, which may well be the old one.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' > old.yml
echo 'docker stack deploy -c old.yml store' > deploy.sh
commit
git rm -q old.yml
printf 'services:\n  site:\n    image: example/site:2.0\n    ports: ["80:80"]\n' | put apps/new.yml
echo 'docker stack deploy -c apps/new.yml "$STACK"' > deploy.sh; git add -A
run diff HEAD; lacks 'stack rm'
says 'check which name'

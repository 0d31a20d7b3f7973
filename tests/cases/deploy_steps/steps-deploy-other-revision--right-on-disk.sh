# The new side is what the working tree has, so the report doesn't advise detaching HEAD.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
printf 'services:\n  api:\n    image: example/api:1.4\n' > stack.yml
commit; sed -i s/1.4/1.5/ stack.yml; commit
run diff HEAD~1 HEAD --show steps; says 'stack deploy'; lacks 'git switch'

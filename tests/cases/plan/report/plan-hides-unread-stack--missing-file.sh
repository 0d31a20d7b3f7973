# The plan lacks a stack that the script deploys.
. "$LIB/lib.sh"
printf 'services:\n  web:\n    image: example/web:1.4\n' > stack.yml
printf 'docker stack deploy -c stack.yml shop\ndocker stack deploy -c wiki.yml wiki\n' > deploy.sh
commit
run plan; exits 0; says 'could not read: deploy.sh:2'
run plan shop; verdict ✓; lacks 'deploy.sh:2'

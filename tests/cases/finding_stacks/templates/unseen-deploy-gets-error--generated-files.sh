# The pipeline deploys what a program generates. A helper that passes on its argument generates nothing.
. "$LIB/lib.sh"
printf 'services:\n  wiki:\n    image: example/wiki:3.1\n    volumes: ["pages:/srv/pages"]\n    deploy: {mode: global}\n' | put stacks/wiki.yml
printf 'python3 prepare.py\ndocker stack deploy -c ready/all.yml shop\n' > deploy.sh
commit
run check; exits 0; says pages; says 'cannot follow the deploy in `deploy.sh`'
sed -i s/3.1/3.2/ stacks/wiki.yml
run diff HEAD; exits 0; says 'wiki will restart'
run diff HEAD --show all; says 'cannot follow the deploy in `deploy.sh`'; lacks 'deploy.sh:2'
run check --show all; says 'deploy.sh:2'
echo 'docker stack deploy -c "$1" "$2"' > deploy.sh
run check; exits 1; says pages

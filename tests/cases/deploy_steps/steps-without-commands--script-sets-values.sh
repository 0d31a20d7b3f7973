# If a script loads the variables, the steps are left to `--script`. One step needs no instructions.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  api: {image: "example/api:${TAG}", depends_on: [store]}
  store: {image: "example/store:2.1"}
  mailer: {image: "example/mailer:3.0"}
END
echo TAG=1.4 > prod.env
echo 'set -a; . ./prod.env; docker stack deploy -c stack.yml shop' > deploy.sh
commit
run plan; says 'store 1 any node 1 .*api 1 any node 2 .*mailer 1 any node any'
echo TAG=1.5 > prod.env
run diff HEAD --show steps; says 'only one step'; lacks 'only api'
sed -i 's/2\.1/2.2/' stack.yml
run diff HEAD --show steps
says 'can set TAG.* --script.* 1\. deploy store 2\. deploy api'; lacks 'prod.env &&|--only store'
echo 'set -a; . ./prod.env; docker stack config -c stack.yml | docker stack deploy -c - shop' > deploy.sh
commit
sed -i 's/2\.2/2.3/' stack.yml
run diff HEAD --show steps; says 'only one step'; lacks 'only store'

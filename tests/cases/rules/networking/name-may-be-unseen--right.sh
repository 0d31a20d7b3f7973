# An unknown alias, a search domain and an unknown part of the host can each make the name resolve.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  console:
    image: example/console:1.2
    environment: {FIRST_ADDR: tasks.probe-blue, SECOND_ADDR: "tasks.${PREFIX}agent"}
  reader:
    image: example/reader:1.2
    dns_search: [example.org]
    environment: {PEER_ADDR: tasks.collector}
  agent:
    image: example/agent:1.2
    networks: {default: {aliases: ["probe-${COLOR}"]}}
END
echo 'docker stack deploy -c stack.yml shop' | put deploy.sh
run check --format json; holds 'not errors + warnings'
checked stack.yml

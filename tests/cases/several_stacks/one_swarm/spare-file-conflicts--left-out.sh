# Commands deploy most stacks. The file that they leave out starts no swarm, and hides no conflict of the others.
. "$LIB/lib.sh"
stack() {
    put $1/stack.yml <<END
services:
  $1: {image: "example/$1:1.4", ports: ["$2:80"], networks: [edge]}
networks: {edge: {external: true}}
END
}
stack alternative 8080; stack blog 8080; stack wiki 8081
printf 'docker stack deploy -c %s/stack.yml %s\n' blog blog wiki wiki > deploy.sh
run check --format json; holds '[it["severity"] for it in findings if "8080" in it["message"]] == ["info"]'
run plan --format json; exits 0; holds 'not report.get("other_swarms")'
run ports; exits 0
stack wiki 8080
run check; exits 1

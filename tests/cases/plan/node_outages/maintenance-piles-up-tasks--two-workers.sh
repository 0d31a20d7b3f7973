# After the first drain, both tasks are on cedar. The commands must spread them before they drain it.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' >> deploy.sh
echo 'nodes: {boss: {role: manager}, birch: {}, cedar: {}}' | put nodes.yml
echo 'services: {web: {image: "example/web:1.4", deploy: {replicas: 2, placement: {constraints: [node.role == worker]}}}}' | put stack.yml
run plan --maintenance --format json
holds '"--force" in [it["run"] for it in report["steps"][1]["actions"] if "run" in it][0]'
holds 'report["steps"][1]["services"][0]["at_once"] == 1'

"""A port clash has the path of the file that publishes the other port, which need not be the last of its stack."""
from editing import DEPLOY, WEB, Window, commit

commit({
    "deploy.sh": "docker stack deploy -c edge/stack.yml -c edge/limits.yml edge\n" + DEPLOY,
    "stack.yml": WEB + '    ports: ["8443:80"]\n',
    "edge/stack.yml": 'services:\n  gate: {image: "example/gate:2.0", ports: ["8443:443"]}\n',
    "edge/limits.yml": "services:\n  gate: {deploy: {replicas: 2}}\n",
})
[clash] = [it["message"] for it in Window().diagnostics() if it["code"] == "port-held-by-another-service"]
assert "of `edge/stack.yml`" in clash, clash

"""`--drain` starts from the deployed files. If those differ from what runs, the answer is not about the swarm of today."""
from mocks import Engine, put, run

STACK = "services: {api: {image: 'example/api:1.0', deploy: {replicas: 3}}}\n"
COMMAND = "plan --live -c stack.yml shop --resolve-image never --drain birch"
engine = Engine()
engine.deploy(STACK)
put("stack.yml", STACK)
run(COMMAND).exits(0).lacks("after a deploy")
put("stack.yml", STACK.replace("replicas: 3", "replicas: 6"))
for format in ("human", "markdown"):
    run(f"{COMMAND} --format {format}").says(r"after a deploy, which changes shop.?_api")

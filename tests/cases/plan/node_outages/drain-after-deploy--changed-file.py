"""`--live --drain` starts from what runs. Only a stack that does not run yet is deployed first."""
from mocks import Engine, put, run

STACK = "services: {api: {image: 'example/api:1.0', deploy: {replicas: 3}}}\n"
COMMAND = "plan --live -c stack.yml shop --resolve-image never --drain birch"
engine = Engine()
put("stack.yml", STACK.replace("replicas: 3", "replicas: 6"))
for format in ("human", "markdown"):
    run(f"{COMMAND} --format {format}").says(r"after a deploy, which changes shop.?_api")
engine.deploy(STACK)
run(COMMAND).exits(0).says("of 3 tasks").lacks("after a deploy|of 6 tasks")

"""The newest commits change only a file that the stack names, and the deploy script. The swarm runs the first one."""
from mocks import Engine, commit, put, run

Engine().deploy("services: {api: {image: 'example/api:1.4', environment: [MODE=slow]}}")
put("stack.yml", "services: {api: {image: 'example/api:${TAG}', env_file: api.env}}\n")
for tag, mode in (("1.3", "slow"), ("1.4", "slow"), ("1.4", "fast"), ("1.5", "fast")):
    put("deploy.sh", f"export TAG={tag}\ndocker stack deploy --resolve-image never -c stack.yml shop\n")
    put("api.env", f"MODE={mode}\n")
    commit()
run("diff --live").says("api will restart.*runs revision").lacks("by hand")

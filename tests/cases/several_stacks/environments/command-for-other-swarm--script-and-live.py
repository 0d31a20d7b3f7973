"""A report on the swarm that was read has commands for that swarm, wherever the script deploys."""
from mocks import Engine, commit, put, run

Engine().deploy("services: {web: {image: 'example/web:1.0'}}")
put("stack.yml", "services: {web: {image: 'example/web:1.0', deploy: {mode: global}}}")
put("deploy.sh", "docker --context production stack deploy --resolve-image never -c stack.yml shop\n")
commit()
run("check --live").says("docker service rm shop_web").lacks("--context production")

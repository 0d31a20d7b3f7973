"""In steps, a port can move, and the members of a cluster take turns."""
from mocks import commit, put, run
from release_script import LIVE, release, running

MEMBER = "  zk%d: {image: 'zookeeper:3.9.2'}\n"
STACK = "services:\n  a: {image: 'example/a:1'}\n  b: {image: 'example/b:1', ports: ['80:80']}\n" + "".join(MEMBER % it for it in (1, 2, 3))
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace(", ports: ['80:80']", "").replace("a:1'", "a:1', ports: ['80:80']").replace("3.9.2", "3.9.3"))
run(f"{LIVE} --new --fail-on warning shop").exits(1).says("cluster-restarts-together").says("port-held")
run(f"{LIVE} --new --fail-on warning --script release.sh shop").exits(0).says("earlier step takes port 80").lacks("might fail")
release().deploys_in_order("zk1", "zk2", "zk3").deploys_in_order("b", "a").exits(0)

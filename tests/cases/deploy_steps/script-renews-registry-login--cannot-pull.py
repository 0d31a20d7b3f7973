"""`worker` is down, because its stored login has expired. A deploy with `--with-registry-auth` repairs that, so the script does
too, although nothing has changed."""
from mocks import Engine, Registry, commit, put, run
from release_script import release

registry = Registry("token")
api, worker = (registry.push(it, private=True) for it in ("api:1.4", "worker:2.0"))
registry.log_in()
STACK = f"services:\n  api:\n    image: {api}\n  worker:\n    image: {worker}\n"
put("deploy.sh", "docker stack deploy --with-registry-auth -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine(registry)
engine.deploy(STACK, running=False)
engine.add_task("shop_api", "running")
image = engine.service("shop_worker")["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]
for _ in range(3):
    engine.add_task("shop_worker", "rejected", "shutdown", node="birch", error=f"No such image: {image}")
engine.add_task("shop_worker", "preparing", "ready", node="birch")
run("diff --live --new --fail-on warning --script release.sh shop").exits(0)
done = release().exits(0)
is_renewed = any("--with-registry-auth" in it.words and "worker" in it.services for it in done.deploys)
done.expect(is_renewed, "does not give `worker` the current login, so it stays down")

"""Renewing logins must not cost the order of the steps. Without `--with-registry-auth`, an unchanged service gets no step."""
from mocks import Engine, Registry, commit, put, run
from release_script import release

registry = Registry("token")
api, store = (registry.push(it, private=True) for it in ("api:1.4", "store:2.0"))
registry.log_in()
STACK = f"services:\n  api:\n    image: {api}\n    depends_on: [store]\n  store:\n    image: {store}\n"
put("deploy.sh", "docker stack deploy --with-registry-auth -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
Engine(registry).deploy(STACK)
new_api, new_store = (registry.push(it, private=True) for it in ("api:1.5", "store:2.1"))
put("stack.yml", STACK.replace(api, new_api).replace(store, new_store))
run("diff --live --script release.sh shop").exits(0)
release().exits(0).deploys_in_order("store", "api")

STACK = f"services:\n  site:\n    image: {registry.push('site:3.1')}\n"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
Engine(registry).deploy(STACK)
run("diff --live --script release.sh shop").exits(0)
release().exits(0).leaves_out("site")

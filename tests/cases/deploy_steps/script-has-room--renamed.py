"""A renamed service reserves 5 of the 8 GiB of its node. Docker would prune the old one first, but the script removes it last.
So `diff --script` says that the new one will not fit, unless the old one goes first. With 1 GiB, it passes."""
from mocks import attempt, commit, put, run
from release_script import LIVE, release, running

STACK = """
services:
  api:
    image: example/app:1.4
    deploy:
      resources: {reservations: {memory: 5G}}
      placement: {constraints: [node.hostname == alder]}
"""
put("deploy.sh", "docker stack deploy --prune -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("  api:", "  backend:"))
run(f"{LIVE} --new --fail-on warning shop").exits(0)
review = attempt(f"{LIVE} --new --fail-on warning --script release.sh shop").exits(0, 1, 2)
if review.code == 0:
    done = release().deploys_in_order("backend")
    done.expect(done.removals("shop", "api").get("shop_api", 99) < done.step_of("backend"), "starts `backend` where it has no room")
else:
    review.says("memory|room|fit")

running(STACK.replace("5G", "1G"))
put("stack.yml", STACK.replace("  api:", "  backend:").replace("5G", "1G"))
run(f"{LIVE} --new --fail-on warning --script release.sh shop").exits(0)
done = release().deploys_in_order("backend").exits(0)
done.expect(done.removals("shop", "api").get("shop_api", -1) > done.step_of("backend"), "does not remove the old service last")

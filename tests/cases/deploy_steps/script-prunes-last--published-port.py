"""The holder of a port goes just before the step that needs the port. Without `--prune`, the help says so, and names the downtime."""
from pathlib import Path

from mocks import commit, expect, put, run
from release_script import LIVE, release, running

STACK = """
services:
  store: {image: example/store:1.0}
  site: {image: example/site:2.4, ports: ["8080:80"], depends_on: [store]}
"""
put("deploy.sh", "docker stack deploy --prune -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("  site:", "  front:").replace("store:1.0", "store:1.1"))
run(f"{LIVE} --script release.sh shop").exits(0).says("remove shop_site just before its replacement; it will be down")
done = release()
done.exits(0).expect([it.services for it in done.calls] == [["store"], [], ["front"]], "has another order")
done.expect(done.removals("shop") == {"shop_site": 1}, "does not remove shop_site")

run(f"{LIVE} --prune=false --script release.sh shop").exits(1).says("just before the deploy.*down until its replacement")
expect(not Path("release.sh").exists(), "there is a script although the port is taken")

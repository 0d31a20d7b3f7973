"""A service that the site calls is renamed. If the deploy has `--prune`, the script removes the old one by name after both are
deployed, and no other service. Without it, the script only prints that command."""
from mocks import commit, put, run
from release_script import LIVE, release, running

STACK = """
services:
  site:
    image: example/site:2.4
    environment: {SEARCH_URL: "http://finder:7700"}
  finder:
    image: example/search:1.2
  reports:
    image: example/reports:1.0
"""
put("deploy.sh", "docker stack deploy --prune -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
running(STACK)
put("stack.yml", STACK.replace("finder", "search"))
RUNNING = ("site", "finder", "search", "reports")
run(f"{LIVE} --script release.sh shop").exits(0)
done = release()
done.deploys_in_order("search").deploys_in_order("site").exits(0)
removed = done.removals("shop", *RUNNING)
done.expect(list(removed) == ["shop_finder"], f"removes {list(removed)}, not shop_finder")
done.expect(removed["shop_finder"] > max(done.step_of("search"), done.step_of("site")), "removes it too early")
done.expect(not any("--prune" in it.words for it in done.calls), "passes `--prune`")
failed = release(failing="site")
failed.expect(not failed.removals("shop", *RUNNING), "removes a service after a failure")

put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
run(f"{LIVE} --script release.sh shop").exits(0)
done = release()
done.exits(0).says("service rm shop_finder").expect(not done.removals("shop", *RUNNING), "removes without `--prune`")

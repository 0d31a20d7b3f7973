"""A prefix gives REGION to `diff`, but not to the script. The script repeats no assignment, so it names the variable, and sends
nothing. With the prefix on both commands, it deploys."""
from mocks import commit, put
from release_script import LIVE, running, shell

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {REGION: "${REGION:-nowhere}"}\n'
DEPLOY = f"REGION=north swarm-plan {LIVE} --script release.sh -c stack.yml shop && sh release.sh\n"
put("deploy.sh", DEPLOY)
put(".gitignore", "release.sh\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${REGION:-nowhere}", "north"))
done = shell("sh deploy.sh").changes_nothing()
done.says("REGION").expect(done.code not in (0, 3), "does not fail")
put("deploy.sh", DEPLOY.replace("sh release.sh", "REGION=north sh release.sh"))
shell("sh deploy.sh").sends(REGION="north").exits(0)

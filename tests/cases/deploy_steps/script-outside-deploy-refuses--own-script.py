"""ship.sh already has the two commands, and somebody pastes the first into a new shell. `diff --script` refuses, and names that
script. The release that ship.sh wrote earlier is gone."""
from mocks import commit, put
from release_script import refuses, running, shell

STACK = 'services:\n  api:\n    image: example/api:1.4\n    environment: {REGION: "${REGION:-nowhere}"}\n'
put("live.env", "REGION=north\n")
put("ship.sh", """
    set -a
    . ./live.env
    set +a
    swarm-plan diff --live --images=false --script release.sh -c stack.yml shop && sh release.sh
""")
put(".gitignore", "release.sh\n")
put("stack.yml", STACK.replace("1.4", "1.5"))
commit()
running(STACK.replace("${REGION:-nowhere}", "north"))
shell("sh ship.sh").sends(REGION="north").exits(0)
refuses("REGION", "ship.sh", options="-c stack.yml shop")

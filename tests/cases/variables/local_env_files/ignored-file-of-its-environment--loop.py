"""One command deploys two stacks, each with an ignored file of its own. Neither gets the values of the other."""
from mocks import Engine, commit, put, run

STACK = "services: {api: {image: 'example/api:1.4', deploy: {replicas: '${COPIES}'}}}\n"
put(".gitignore", "*.env\n")
put("stack.yml", STACK)
put("deploy.sh", """
    for name in shop blog; do
      (set -a; . "./$name.env"; docker stack deploy -c stack.yml "$name")
    done
""")
put("shop.env", "COPIES=2\n")
put("blog.env", "COPIES=three\n")
commit()
Engine().deploy(STACK.replace("'${COPIES}'", "2"))
run("diff --live --images=false shop").exits(0).verdict("✓")
run("diff --live --images=false blog").exits(1).says("reject")

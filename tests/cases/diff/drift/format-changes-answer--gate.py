"""A broken stack that isn't deployed fails every format with `--new` or `--fail-on`, and none without them."""
from mocks import Engine, commit, expect, put, run

STACK = """
services:
  web:
    image: example/web:1.4
"""
FORMATS = ("", "-v", "--format json", "--format markdown", "--format html")
put("deploy.sh", "docker stack deploy -c stack.yml shop\ndocker stack deploy -c blog.yml blog\n")
put("stack.yml", STACK)
put("blog.yml", STACK + "    networks: [missing]\n")
commit()
Engine().deploy(STACK)

for form in FORMATS:
    run(f"diff --live --images=false {form}").exits(0).says("is not deployed")
    for gate in ("--new", "--fail-on error"):
        run(f"diff --live --images=false {gate} {form}").exits(1).says("missing")
failure = run("diff --live --images=false --new --format json").report["failure"]
expect(failure == {"reason": "deploy", "stacks": ["blog"]}, f"the reason is {failure}")

put("blog.yml", STACK)
for form in FORMATS:
    run(f"diff --live --images=false --new {form}").exits(0).says("is not deployed")

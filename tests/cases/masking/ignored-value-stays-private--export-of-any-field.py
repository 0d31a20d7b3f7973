"""`export` also replaces an ignored value in a mount, an image, a command or a URL, and one of a service's `env_file`."""
from mocks import Engine, commit, put, run

VALUES = {"TAG": "teasel", "DATA": "/srv/damson", "GREETING": "walnut harbor", "HOOK": "plumtree", "DOOR": "4711", "DB": "postgres"}
STACK = """
services:
  api:
    image: example/api:${TAG}
    command: serve ${GREETING} ${DOOR}
    environment: {NOTIFY: "http://relay/send/${HOOK}", VERBOSE: "true"}
    volumes: ["${DATA}:/data"]
    env_file: [api.env]
  db:
    image: postgres:17
"""
put(".gitignore", "*.env\n")
put("deploy.sh", "set -a\n. ./shop.env\nset +a\ndocker stack deploy -c stack.yml shop\n")
put("shop.env", "".join(f'{name}="{value}"\n' for name, value in VALUES.items()) + "DEBUG=true\n")
put("api.env", "INVITE=quince\n")
put("stack.yml", STACK)
commit()
running = STACK.replace("    env_file: [api.env]\n", "").replace("VERBOSE", "INVITE: quince, VERBOSE")
for name, value in VALUES.items():
    running = running.replace(f"${{{name}}}", value)
Engine().deploy(running)

exported = run("export shop").exits(0).hides("teasel", "damson", "walnut", "harbor", "plumtree", "4711", "quince")
exported.says(r"example/api:\$\{TAG:\?\}").says(r"\$\{DATA:\?\}:/data").says(r"http://relay/send/\$\{HOOK:\?\}")
# What the stack file has anyway stays, and so does a switch.
exported.says("image: postgres:17").says("VERBOSE.{1,3}true").lacks("rejects")

put("swarm-plan.toml", "not valid\n")
run("export shop").exits(0).says("example/api").says("might have values of ignored env files")

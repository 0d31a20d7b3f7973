"""A log has the content of a secret file, which looks like ordinary words, and a traced command with a password. The
digest of the image stays readable."""
import struct

from mocks import Engine, Reply, put, run


def frame(stream, line):
    return struct.pack(">BxxxI", stream, len(line) + 1) + line.encode() + b"\n"


class WithLog(Engine):
    def _route(self, request, kind, name):
        return Reply(200, LOG) if name.endswith("/logs") else super()._route(request, kind, name)


STACK = """
    services:
      api:
        image: example/api:1.2
        secrets: [phrase]
        deploy: {restart_policy: {condition: none}}
    secrets:
      phrase: {%s}
"""
DIGEST = "sha256:6af79ae5de407283dcea8b00d5c37ace95441fd58a8b1d2aa1ed93f5511bb18c"
LOG = frame(2, "cannot log in with tulip meadow") + frame(2, "+ mysql -ushop -pw1nter-sun") + frame(1, f"from {DIGEST}")
put("stack.yml", STACK % "file: phrase.txt")
put("phrase.txt", "tulip meadow\n")
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
engine = WithLog()
engine.deploy(STACK % "external: true", running=False)
engine.add_task("shop_api", "failed", "shutdown")
for options in ("", "--format json"):
    run(f"watch shop --logs {options}").exits(1).says("cannot log in").says(DIGEST).hides("tulip", "meadow", "w1nter")

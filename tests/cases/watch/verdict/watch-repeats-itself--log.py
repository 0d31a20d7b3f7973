"""With the log in the verdict, no line tells the user to read it."""
import struct

from mocks import Engine, Reply, run

LINE = b"secret db_password2 not found\n"


class WithLog(Engine):
    def _route(self, request, kind, name):
        log = struct.pack(">BxxxI", 2, len(LINE)) + LINE
        return Reply(200, log) if name.endswith("/logs") else super()._route(request, kind, name)


engine = WithLog()
engine.deploy("services:\n  api:\n    image: example/api:1\n    deploy: {restart_policy: {condition: none}}\n", running=False)
engine.add_task("shop_api", "failed", "shutdown")
run("watch shop --logs").exits(1).says("secret db_password2 not found").lacks("read the log|its log|service logs")
run("watch shop").exits(1).says("docker service logs")

"""The node of the task has left, and the manager sends its own error as stream 3. That is no line of the program."""
import struct

from mocks import Engine, Reply, put, run


def frame(stream, line):
    return struct.pack(">BxxxI", stream, len(line) + 1) + line.encode() + b"\n"


class WithLog(Engine):
    def _route(self, request, kind, name):
        return Reply(200, LOG) if name.endswith("/logs") else super()._route(request, kind, name)


LOG = frame(3, "Error grabbing logs: node birch is not available")
engine = WithLog()
engine.deploy("services: {api: {image: 'example/api:1.2', deploy: {restart_policy: {condition: none}}}}", running=False)
engine.add_task("shop_api", "failed", "shutdown")
run("watch shop --logs").exits(1).says("was not read.*is not available").lacks("ends with|is empty")

"""With autolock, a rebooted manager waits for its key."""
from mocks import Engine, Reply, Request, run


class Locked(Engine):
    def _route(self, request: Request, kind: str, name: str) -> Reply:
        reply = super()._route(request, kind, name)
        if kind == "info" and isinstance(reply.body, dict):
            reply.body["Swarm"]["Cluster"]["Spec"] = {"EncryptionConfig": {"AutoLockManagers": True}}
        return reply


STACK = "services: {web: {image: 'example/web:1.0', deploy: {replicas: 3}}}"
Engine().deploy(STACK)
run("plan --live --maintenance").exits(0).lacks("unlock")
Locked().deploy(STACK)
result = run("plan --live --maintenance").exits(0).says("docker swarm unlock-key")
result.says("Reboot alder, run `docker swarm unlock` on it").lacks("Reboot birch, run")

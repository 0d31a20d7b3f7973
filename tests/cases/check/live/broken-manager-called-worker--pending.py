"""A manager that is still connecting has the state `pending`, and may give no cause. It is no worker."""
from mocks import Engine, Reply, attempt, put

SWARM = {"LocalNodeState": "pending", "ControlAvailable": False, "Error": ""}


class Node(Engine):
    def _route(self, request, kind, name):
        if kind == "info":
            return Reply(200, {"ServerVersion": "28.2.2", "Swarm": SWARM})
        return super()._route(request, kind, name)


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", "services: {web: {image: 'example/web:1.4'}}\n")
Node()
attempt("check --live").exits(2).lacks("is a worker").says("state is `pending`; check")

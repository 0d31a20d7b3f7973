"""The manager answers only with errors from the start. `watch` fails, and does not run the deploy command."""
from pathlib import Path

from mocks import Engine, Reply, attempt, expect

MARK = Path.home() / "mark"


class Leaderless(Engine):
    def _route(self, request, kind, name):
        if kind in ("services", "tasks", "nodes"):
            return Reply(503, {"message": "rpc error: code = Unknown desc = The swarm does not have a leader."})
        return super()._route(request, kind, name)


Leaderless()
attempt(f"watch shop --timeout 1s -- touch {MARK}", within=100).exits(2).says("quorum").lacks(r"(was|been) sent")
expect(not MARK.exists(), "the deploy command has run")

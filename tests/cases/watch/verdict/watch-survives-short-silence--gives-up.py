"""The manager never answers again after the deploy command. `watch` gives up, and says that the deploy was sent, so that nobody
takes it for one that hasn't happened."""
from pathlib import Path

from mocks import Engine, Reply, attempt

MARK = Path.home() / "mark"


class Leaderless(Engine):
    def _route(self, request, kind, name):
        if MARK.exists():
            return Reply(503, {"message": "rpc error: code = Unknown desc = The swarm does not have a leader."})
        return super()._route(request, kind, name)


Leaderless().deploy("services:\n  web: {image: 'nginx:1.27'}\n")
answer = attempt(f"watch shop --timeout 1s -- touch {MARK}", within=100).exits(1, 2)
answer.says(r"\bsent\b|submitted|(deploy|command)\w* (has |had |was |already )+(run|ran|succeeded|accepted|been)")

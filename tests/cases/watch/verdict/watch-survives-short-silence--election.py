"""The manager fails some requests, as when it elects a leader: first when `watch` starts, and then just after the deploy command.
`watch` bears both, and reports the result of the deploy."""
from collections import Counter
from pathlib import Path

from mocks import Engine, Reply, expect, run

MARK = Path.home() / "deployed"
refused = Counter()


class Electing(Engine):
    def _route(self, request, kind, name):
        if refused[MARK.exists()] < 3:
            refused[MARK.exists()] += 1
            return Reply(503, {"message": "rpc error: code = Unavailable desc = leadership was lost, try again"})
        return super()._route(request, kind, name)


Electing().deploy("services:\n  web: {image: 'nginx:1.27'}\n")
run(f"watch shop -- touch {MARK}").exits(0).says("shop")
expect(refused[True] == 3, "the deploy command has not run")

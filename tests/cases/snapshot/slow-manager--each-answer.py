"""The time limit applies to each request, so a healthy manager with slow answers can be read."""
import time

from mocks import Engine, run


class SlowEngine(Engine):
    def _answer(self, request):
        time.sleep(1.5)
        return super()._answer(request)


SlowEngine()
run("snapshot").exits(0).says("alder")

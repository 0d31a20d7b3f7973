"""One release broke both services. Undoing both repairs them, although one calls the other."""
from mocks import Engine, run
from releases import crash_loop, release

engine = Engine()
engine.deploy("services: {web: {image: 'example/web:1', environment: {API_HOST: api}}, api: {image: 'example/api:1'}}", running=False)
for key in ("web", "api"):
    release(engine, f"shop_{key}", f"example/{key}:2", "paused")
    crash_loop(engine, f"shop_{key}")
run("watch shop").exits(1).says("--image example/api:1").says("--image example/web:1")

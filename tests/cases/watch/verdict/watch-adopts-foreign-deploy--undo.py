"""Both stacks of a repository fail at the same time. The undo is only for the one that the command deploys."""
import threading
import time
from pathlib import Path

from mocks import Engine, put, run

STACK = "services: {web: {image: 'example/web:1.2'}}"
for name in ("shop", "wiki"):
    put(f"{name}.yml", STACK)
    put(f"deploy-{name}.sh", f"docker stack deploy -c {name}.yml {name}\n")
put("release.sh", "sh ./deploy-shop.sh\n")
put("any.sh", 'docker stack deploy -c shop.yml "$NAME"\n')
put("bin/docker", "#!/bin/sh\ntouch begun\nfor _ in $(seq 200); do [ ! -e begun ] || sleep 0.1; done\n")
Path("bin/docker").chmod(0o755)


def meanwhile(engine: Engine) -> None:
    while not Path("begun").exists():
        time.sleep(0.05)
    for stack in ("shop", "wiki"):
        engine.deploy(STACK, stack=stack, running=False)
        engine.add_task(f"{stack}_web", "rejected", "shutdown", error="No such image: example/web:1.2")
    Path("begun").unlink()


for script, expected in (("release.sh", "Not watched: wiki.*shop_web is new"), ("any.sh", "wiki")):
    threading.Thread(target=meanwhile, args=[Engine()], daemon=True).start()
    result = run(f"watch --timeout 30s -- sh {script}", PATH=f"{Path.cwd()}/bin:/usr/bin:/bin", NAME="shop")
    result.exits(1).says(expected).lacks(r"service rm|wiki_\w+ is new")

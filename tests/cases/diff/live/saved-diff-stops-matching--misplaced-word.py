"""21ba865b saved the wrong word in the place of an unknown one. That diff still matches, and another edit does not."""

import json
from pathlib import Path

from mocks import Engine, objects, put, run
from past import new_repository, release

STACK = "services:\n  cache:\n    image: redis:7.4\n    command: redis-server --loglevel verbose --requirepass ${CACHE_PASSWORD}\n"
LIVE = "diff --live --images=false shop"
OLD = ["redis-server", "--loglevel", "verbose", "--requirepass", "*" * 71]
MISPLACED = ["redis-server", "--requirepass", "--loglevel"]
WRITTEN = ["redis-server", "--requirepass", "${CACHE_PASSWORD}"]

new_repository()
release(STACK)
Engine().deploy(STACK.replace("${CACHE_PASSWORD}", "Rt5kQp93WxNd"))
put("stack.yml", STACK.replace("--loglevel verbose ", ""))
run(f"{LIVE} -o saved.json").exits(0)
saved = json.loads(Path("saved.json").read_text())
change = next(it for it in objects(saved) if it.get("name") == "shop_cache" and "fields" in it)
first = change["fields"][0]
change["fields"] = [first | {"old": OLD, "new": MISPLACED}, first | {"old": MISPLACED, "new": WRITTEN, "outcome": "unknown"}]
put("saved.json", json.dumps(saved))

run(f"{LIVE} --check saved.json").exits(0).says("cache")
put("stack.yml", STACK.replace("verbose", "notice"))
run(f"{LIVE} --check saved.json").exits(1).says("no longer makes the saved changes")

"""The hint for an unchecked override names its base too, because `add` would list half a stack otherwise."""
from editing import WEB, Window, commit

OVERRIDE = "services:\n  web:\n    deploy: {replicas: 2}\n"
commit({"swarm-plan.toml": "discover = false\n", "shop/compose.yml": WEB, "shop/compose.prod.yml": OVERRIDE,
        "shop/live/compose.eu.yml": OVERRIDE, "blog/compose.yml": WEB + "    deploy: {replicas: 2}\n"})
for file, command in {
    "shop/compose.prod.yml": "add -c compose.yml -c compose.prod.yml",
    "shop/live/compose.eu.yml": "add -c ../compose.yml -c compose.eu.yml",
    "blog/compose.yml": "add -c compose.yml",
}.items():
    [hint] = Window(file).diagnostics()
    assert f"`swarm-plan {command} " in hint["message"], hint

"""A rename follows anchors, keeps real names and paths, and refuses what would change the deploy."""
from editing import DEPLOY, WEB, Window, commit

VOLUME, NETWORK = WEB + "    volumes: [old:/srv]\nvolumes:\n", WEB + "    networks: [old]\n"
for text, *wanted in [
    ("x-m: &m\n  - old:/srv\n" + WEB + "    volumes: *m\nvolumes:\n  old: {name: files}\n", "- new:/srv", "new: {name: files}"),
    ("x-a: &a\n  command: [old]\n" + NETWORK + "    <<: *a\nnetworks:\n  old:\n", "command: [old]", "networks: [new]"),
    ("x-a: &a\n  networks: {old: {}}\n" + WEB + "    <<: *a\nnetworks:\n  old:\n", "networks: {new: {}}"),
    (VOLUME + "  old:\n", "  new:\n    name: shop_old\n"),
    (VOLUME + "  old: ~\n", "new: {name: shop_old}"),
    ("x-v: &v {driver: local}\n" + VOLUME + "  old: *v\n", "new: {<<: *v, name: shop_old}"),
    (WEB + "    volumes: ['old:${AT:-/srv}']\nvolumes:\n  old: {}\n", "'new:${AT", "new: {name: shop_old}"),
    (NETWORK + "networks:\n  old:\n    external: true\n", "    external: true\n    name: old\n"),
    (NETWORK + "    deploy: {labels: [traefik.swarm.network=shop_old]}\nnetworks:\n  old:\n", "name: shop_old"),
    (WEB + "    command: [cat, /old]\n    configs: ['old']\nconfigs:\n  old: {file: a.txt}\n", "[{source: new, target: old}]"),
    (WEB + "    secrets:\n      - source: old\nsecrets:\n  old: {file: a.txt}\n", "- source: new\n        target: old\n"),
    (WEB + "    secrets: [old]\n    environment: [A=/run/secrets/old]\nsecrets:\n  old: {file: a.txt}\n", "[new]", "secrets/new"),
    (WEB + "    secrets: [old]\n    environment: [A=/run/secrets/old]\n    command: cat /run/secrets/old\nsecrets:\n  old: {file: a.txt}\n",
     "target: old", "A=/run/secrets/old"),
    (WEB + "    networks: [&n old]\n    command: *n\nnetworks:\n  old:\n", "more than the name would change"),
    (WEB + "    networks: ['${NET:-old}']\nnetworks:\n  old:\n", "so nothing is renamed"),
]:
    commit({"deploy.sh": DEPLOY, "stack.yml": text, "a.txt": "a\n"})
    result = Window().rename("old", "new")
    assert all(it in result for it in wanted), f"{text}\n{result}"

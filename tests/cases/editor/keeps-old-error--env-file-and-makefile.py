"""An error stays while it holds, and follows each file that the deploy reads."""
from editing import DEPLOY, WEB, Window, commit, soon

MAKE = "deploy:\n\tset -a; . ./values; " + DEPLOY
for can_pull in True, False:
    commit({"Makefile": MAKE, "values": "COUNT=two\n", "stack.yml": WEB + "    deploy:\n      replicas: ${COUNT}\n"})
    window = Window(can_pull=can_pull)
    soon(lambda: len(window.rules()), 1)
    for name, text, errors in ("other.yml", "a: 1\n", 1), ("values", "COUNT=2\n", 0), ("Makefile", MAKE.replace("docker", "COUNT=x docker"), 1):
        window.change_on_disk(name, text)
        soon(lambda: len(window.rules()), errors)

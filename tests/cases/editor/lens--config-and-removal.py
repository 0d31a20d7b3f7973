"""A lens stands above the service concerned, gives its reason, and is absent if `diff` has no changes."""
from editing import DEPLOY, WEB, Window, commit, soon

STACK = WEB + "  api:\n    image: example/api:1\n    configs: [site]\nconfigs:\n  site: {file: site.txt}\n"
commit({"deploy.sh": DEPLOY, "stack.yml": STACK, "site.txt": "a\n"})
window = Window()
soon(window.lenses, {})
window.change_on_disk("site.txt", "b\n")
soon(window.lenses, {4: "deploy will fail: config site cannot change"})
commit({"deploy.sh": "docker stack rm shop\nsleep 30\n" + DEPLOY})
soon(window.lenses, {})
window.change_on_disk("site.txt", "c\n")
soon(lambda: window.lenses().get(2), "will restart 1 task: the deploy removes it first")

"""A finding names its environment. Each environment gets its fixes and definitions."""
from editing import WEB, Window, commit, soon

commit({"stack.yml": WEB + '    ports: ["${PORT}:80"]\n    networks: [frnt]\n',
        "production.env": "PORT=80\n", "production.yml": "services: {}\nnetworks: {frnt: {}, front: {}}\n",
        "staging.env": "A=b\nPORT=80\n", "staging.yml": "services: {}\nnetworks: {front: {}}\n",
        "Makefile": "production staging:\n\tset -a; . ./$@.env; docker --context $@ stack deploy -c stack.yml -c $@.yml shop\n"})
window = Window()
assert "Change to `front`" in window.actions("frnt")
assert [it["range"]["start"]["line"] for it in window.about("definition", position=window.at("PORT"))] == [0, 1]
assert len(window.about("definition", position=window.at("web:\n"))) == 1
window.change_on_disk("staging.env", "PORT=http\n")
soon(lambda: ["staging" in it["message"] for it in window.diagnostics() if it["severity"] == 1 and it["range"]["start"]["line"] == 3], [True])
soon(Window(can_pull=False).diagnostics, window.diagnostics())

# The fix for staging is withheld if it would make Docker reject production.
window.change_on_disk("production.yml", "services: {}\nnetworks: {frnt: {}}\n")
soon(lambda: "Change to `front`" in window.actions("frnt"), False)

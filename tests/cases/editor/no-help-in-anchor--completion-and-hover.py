"""An `x-` block gets the help of the place where it is used, and an alias shows its content without secrets."""
from editing import DEPLOY, WEB, commit
from typist import Typist

STACK = """x-password: &password Zq81vLp0xT4m
x-env: &env
  MODE: live
  API_TOKEN: k7Hd92LmQ0pXw3Zr
  DB_PASSWORD: *password
x-update: &update {delay: 90s}
x-unused: &unused
  other: 1
x-base: &base
  deploy:
    replicas: 2
    update_config: *update
""" + WEB + "    <<: [*base]\n    environment: *env\n"
commit({"deploy.sh": DEPLOY, "stack.yml": STACK})
window = Typist()


def after(word: str, typed: str = "") -> str:
    return STACK.replace(word, word + typed + "‸", 1)


found = window.completions(after("replicas: 2", "\n    pl"))
assert "placement" in found and "replicas" not in found, list(found)
assert "start-first" in window.completions(after("90s", ", order: "))
assert "image" not in window.completions(after("live", "\n  "))
assert not window.completions(after("other: 1", "\n  "))

assert "**replicas**" in window.hover(after("repl"))
assert "1 minute 30 seconds" in window.hover(after("delay: 9"))
for alias, content in [
    ("*ba", "deploy:\n  replicas: 2\n  update_config: *update"),
    ("*up", "{delay: 90s}"),
    ("*en", "MODE: live\nAPI_TOKEN: ***\nDB_PASSWORD: ****"),
    ("*pa", "***"),
]:
    shown = window.hover(after(alias))
    assert shown.endswith(f"```yaml\n{content}\n```"), shown
for broken in "    command: [", "    portz: 1", "    user: ${":
    for alias in "*en", "*pa":
        shown = window.hover(after(alias) + broken)
        assert "k7Hd" not in shown and "Zq81" not in shown, (broken, shown)

window.type(after("replicas: 2", "\n    "), "plac", 4)
assert set(window.pause()) == {"secret-in-environment"}
assert "yaml-syntax" in window.save()

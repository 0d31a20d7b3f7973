"""A warning about the change stays while a half-typed line makes Docker refuse the stack, and goes with its cause."""
from editing import DEPLOY, WEB, Window, commit, soon

DATABASE = "  db:\n    image: postgres:16\n    volumes: [data:/var/lib/postgresql/data]\nvolumes: {data: }\n"
commit({"deploy.sh": DEPLOY, "stack.yml": WEB + DATABASE})
window, versions = Window(options={"diagnosticDelay": 0}), iter(range(2, 1000))


def warns(line: str, tag: str = "17") -> bool:
    text = f"{WEB}    {line}\n" + DATABASE.replace("16", tag)
    document = {**window.document, "version": next(versions)}
    window.send(method="textDocument/didChange", params={"textDocument": document, "contentChanges": [{"text": text}]})
    return "image-major-jump" in window.rules(2)


soon(lambda: warns(""), True)
for line in 'command: "run x"', "stop_grace_period: 10s", "networks: [default]", "deploy:\n      mode: replicated":
    lost = [line[:end] for end in range(len(line) + 1) if not warns(line[:end])]
    assert not lost, lost
assert not warns("", "16")

"""A key that still lacks its value has no error after Enter and a pause, also above other lines."""
from editing import DEPLOY, WEB, Window, commit

REST = "  api:\n    image: example/api:1.4\n"
commit({"deploy.sh": DEPLOY, "stack.yml": WEB + REST})
for line_break, indent in ("\n", ""), ("\n", "  "), ("\n", "    "), ("\r\n", ""):
    window = Window(options={"diagnosticDelay": 0})
    for version, typed in enumerate(["  mail", "  mail:", "  mail:\n" + indent], 2):
        text = f"{WEB}{typed}\n{REST}".replace("\n", line_break)
        window.send(method="textDocument/didChange", params={
            "textDocument": {**window.document, "version": version}, "contentChanges": [{"text": text}]})
    assert not window.rules(), (line_break, indent, window.rules())
    window.send(method="textDocument/didSave", params={"textDocument": window.document})
    assert window.rules()

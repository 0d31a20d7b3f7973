"""A reopened file gets a full report, and a moved one an empty report."""
from editing import WEB, Window, commit

BAD = WEB + "    networks: [edge]\n"
commit({"stack.yml": BAD, "old/stack.yml": BAD})
window = Window()
first = window.about("diagnostic")
window.send(method="textDocument/didClose", params={"textDocument": window.document})
window.open("stack.yml")
assert window.about("diagnostic", previousResultId=first["resultId"])["items"] == first["items"] != []
known = [{"uri": it["uri"], "value": it["resultId"]} for it in window.ask("workspace/diagnostic", previousResultIds=[])["items"]]
window.change_on_disk("old/stack.yml", None)
window.change_on_disk("old/docker-stack.yml", BAD)
items = {it["uri"].split("/shop/")[-1]: it.get("items") for it in window.ask("workspace/diagnostic", previousResultIds=known)["items"]}
assert items["old/stack.yml"] == [] and items["old/docker-stack.yml"], items

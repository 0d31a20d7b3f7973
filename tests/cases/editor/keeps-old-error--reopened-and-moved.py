"""A reopened file gets a full report, and a moved one an empty report."""
from editing import WEB, Window, commit

BAD = WEB + "    networks: [edge]\n"
commit({"stack.yml": BAD, "blog/stack.yml": BAD})
window = Window()
first = window.about("diagnostic")
window.send(method="textDocument/didClose", params={"textDocument": window.document})
window.open("stack.yml")
assert window.about("diagnostic", previousResultId=first["resultId"])["items"] == first["items"] != []
known = [{"uri": it["uri"], "value": it["resultId"]} for it in window.ask("workspace/diagnostic", previousResultIds=[])["items"]]
window.change_on_disk("blog/stack.yml", None)
window.change_on_disk("blog/docker-stack.yml", BAD)
items = {it["uri"].split("/shop/")[-1]: it.get("items") for it in window.ask("workspace/diagnostic", previousResultIds=known)["items"]}
assert items["blog/stack.yml"] == [] and items["blog/docker-stack.yml"], items

"""The editor neither prefers a fix that changes another stack, nor applies it on saving."""
from editing import DEPLOY, WEB, Window, commit

commit({
    "deploy.sh": "docker stack deploy -c stack.yml -c trial.yml trial\n" + DEPLOY,
    "stack.yml": WEB + "    labels: {public: true}\n    deploy:\n      replicas: 3\n",
    "trial.yml": "services: {web: {deploy: {mode: global}}}\n",
})
window = Window()
assert window.actions("3")["Remove `replicas`"] is False

start = window.at("services")
on_save = window.about("codeAction", range={"start": start, "end": start}, context={"diagnostics": [], "only": ["source.fixAll"]})
edits = [edit for action in on_save for edit in action["edit"]["changes"][window.document["uri"]]]
assert [it["newText"] for it in edits] == ['    labels: {public: "true"}\n'], edits

"""Each "did you mean" in the settings has a quick fix, unless that would duplicate a key."""
from editing import WEB, Window, commit

for text, word, expected in [
    ('fail_on = "error"', "fail_on", ['fail-on = "error"']),
    ("fail-on = 'warnin'", "warnin", ['fail-on = "warning"']),
    ('rules = { image-latest-tg = "off" }', "latest", ['rules = { image-latest-tag = "off" }']),
    ('fail_on = "error"\nfail-on = "error"', "fail_on", []),
]:
    commit({"stack.yml": WEB, "swarm-plan.toml": text})
    window = Window("swarm-plan.toml")
    cursor = {"start": window.at(word), "end": window.at(word)}
    results = []
    for action in window.about("codeAction", range=cursor, context={"diagnostics": []}):
        [[edit]] = action["edit"]["changes"].values()
        start, end = (edit["range"][side]["character"] for side in ("start", "end"))
        results.append(text[:start] + edit["newText"] + text[end:])
    assert results == expected, (text, results)

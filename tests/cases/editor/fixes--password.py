"""One action moves a password to a secret, and a single key does not apply it."""
from editing import Window, commit

commit({"stack.yml": "services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: Zp4-made-Up81k\n"})
for word in "POSTGRES", "Zp4":
    actions = Window().actions(word)
    assert [preferred for title, preferred in actions.items() if not title.startswith("Ignore")] == [False], actions

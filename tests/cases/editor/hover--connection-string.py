"""The hover hides a password inside a value, and a value that only its use shows to be one."""
from editing import DEPLOY, WEB, Window, commit

commit({"deploy.sh": "set -a; . ./live.env\n" + DEPLOY,
        "live.env": "CONN='Server=db;User Id=shop;Password=Hq7mZt52WcRy'\nWORD=Lp4nYs81VbQe\nOPTS='-Xmx1g -Dlevel=info'\n",
        "stack.yml": WEB + "    environment:\n      A: ${CONN}\n      B: ${OPTS}\n    command: serve --password ${WORD}\n"})
window = Window()
for name, shown in ("CONN", "a hidden value"), ("WORD", "a hidden value"), ("OPTS", "-Dlevel=info"):
    hover = str(window.about("hover", position=window.at(name)))
    assert shown in hover, hover

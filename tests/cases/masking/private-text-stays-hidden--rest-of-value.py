"""The numbers and common words in an ignored value are hidden with the rest of it, also where Docker cuts that value."""
from mocks import Engine, in_terminal, put, run
from past import HOUR, release
from private_env import LIVE, with_ignored_env

BEFORE = "services:\n  web:\n    image: example/web:1.4\n"
AFTER = BEFORE + '    environment: {DOOR: "${DOOR}"}\n    volumes: ["/srv/${DOOR}:/door"]\n'

for value, rest in [("walnut/471/815/926", "815"), ("Xq7Lm2Vw9RtK@731", "731"), ("https://chat.example.org/hooks/48151", "48151")]:
    Engine().deploy(BEFORE)
    with_ignored_env(f"DOOR={value}\n")
    release(BEFORE, ago=80 * HOUR)
    put("stack.yml", AFTER)
    for form in ("human", "json"):
        run(f"{LIVE} --format {form}").says("DOOR").hides(rest)
    in_terminal("config --strict").says("DOOR").hides(rest)

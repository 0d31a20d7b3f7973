"""A snapshot in the place of a stack file gets the name of its option."""
from mocks import Engine, attempt, put, run

STACK = "services: {web: {image: 'example/web:1.0'}}"
Engine().deploy(STACK)
put("stack.yml", STACK)
run("snapshot -o saved.json").exits(0)
for sides in "saved.json", "saved.json stack.yml":
    attempt(f"diff {sides}").exits(2).says("--snapshot saved.json")

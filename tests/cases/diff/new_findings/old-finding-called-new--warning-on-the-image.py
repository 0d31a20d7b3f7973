"""The running image had the same warning, so a new tag adds none. An image that replaces a maintained one does."""
from mocks import Engine, put, run

STACK = "services:\n  metrics:\n    image: %s\n  board:\n    image: %s\n"
DIFF = "diff --live -c stack.yml shop --resolve-image never"
Engine().deploy(STACK % ("google/cadvisor:v0.32.0", "example/board:1.0"))
put("stack.yml", STACK % ("google/cadvisor:canary", "example/board:1.0"))
run(DIFF).exits(0).says("restart").lacks("no longer receives updates")
put("stack.yml", STACK % ("google/cadvisor:v0.32.0", "google/cadvisor:v0.32.0"))
run(DIFF).exits(0).says("no longer receives updates")

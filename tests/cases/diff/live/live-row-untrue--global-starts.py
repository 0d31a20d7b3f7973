"""A global service that matched no node gets its first task, which is more than an update without a restart."""
from incidents import GATE, GOOD, deployed, stack
from mocks import put, run

STACK = stack(till=f"image: '{GOOD}', deploy: {{mode: global, placement: {{constraints: [node.hostname == elm]}}}}")
deployed(STACK)
put("stack.yml", STACK.replace("elm", "birch"))
run(GATE).exits(0).says("till will start").lacks("without a restart")

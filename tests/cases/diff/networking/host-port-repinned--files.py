"""The files alone show that a host port moves. That is no warning, so that nothing blocks the move back."""
from edits import diff_of, web
from mocks import put

STACK = web("ports: [{target: 443, published: 443, mode: host}]", "deploy: {placement: {constraints: [node.hostname == alder]}}")
diff_of(STACK, "alder", "birch").says("Host port 443 will move from alder to birch").lacks("warning")
diff_of(STACK.replace("mode: host", "mode: ingress"), "alder", "birch").lacks("will move")

put("nodes.yml", "nodes: {alder: {role: manager}, birch: {role: worker, labels: {edge: a}}}\n")
diff_of(STACK, "hostname == alder", "labels.edge == a").says("from alder to birch").lacks("warning")
diff_of(STACK, "hostname == alder", "role == manager").lacks("will move")

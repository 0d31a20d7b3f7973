"""An old Engine misses a new alias only if a task runs throughout the update, and the help for `links` says so."""
from edits import diff_of, web
from mocks import put, run

ALIASES = "networks: {default: {aliases: []}}"
diff_of(web(ALIASES, "deploy: {replicas: 2}"), "[]", "[front]").verdict("✓")

put("nodes.yml", "nodes: {m1: {role: manager, engine: 28.5.2}}\n")
diff_of(web(ALIASES, "deploy: {update_config: {order: start-first}}"), "[]", "[front]").says("`front` will not resolve")
diff_of(web(ALIASES), "[]", "[front]").verdict("✓")
diff_of(web(ALIASES, "deploy: {replicas: 2, endpoint_mode: dnsrr}"), "[]", "[front]").verdict("✓")
diff_of(web(ALIASES, "deploy: {replicas: 2}"), "[]", "[front]", "replicas: 2", "replicas: 0").lacks("will not resolve")

put("stack.yml", web("deploy: {replicas: 2}") + "  worker: {image: 'example/worker:1', links: ['web:front']}\n")
run("check").says("to the `aliases`").says("stop all tasks of the service once")
put("nodes.yml", "nodes: {m1: {role: manager, engine: 29.5.2}}\n")
run("check").says("to the `aliases`").lacks("stop all tasks")

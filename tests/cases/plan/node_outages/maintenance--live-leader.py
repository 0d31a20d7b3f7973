"""Of three managers, the first one leads, and so comes last. A node that is down is left out, one that is paused is paused
again, and nothing is changed."""
from mocks import Engine, run

engine = Engine()
for name in ("dogwood", "elm"):
    engine._add_node(name)
for name in ("birch", "cedar"):
    engine.node(name)["Spec"]["Role"] = "manager"
    engine.node(name)["ManagerStatus"] = {"Reachability": "reachable"}
engine.node("dogwood")["Spec"]["Availability"] = "pause"
engine.node("elm")["Status"]["State"] = "down"
engine.deploy("services: {web: {image: 'example/web:1.0', deploy: {replicas: 3}}}")
result = run("plan --maintenance --live --format json").exits(0)
steps = [(it["node"], it["role"], it["has_quorum"]) for it in result.report["steps"]]
expected = [("dogwood", "worker", True), ("birch", "manager", True), ("cedar", "manager", True), ("alder", "leader", True)]
result.expect(steps == expected, f"has the steps {steps}")
result.says("availability pause dogwood").says("skipped: elm").expect(result.report["verdict"] == "works", "is not green")
engine.expect_only_reads()

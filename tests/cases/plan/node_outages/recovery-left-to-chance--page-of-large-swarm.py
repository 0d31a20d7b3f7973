"""Two services compete for the room that the loss of one node leaves. The page says so, however many other nodes there are."""
import json

from mocks import put, run


def service(constraint: str, memory: str = "0", replicas: int = 1) -> dict[str, object]:
    resources = {"reservations": {"memory": memory}}
    return {"image": "example/app:1", "deploy": {"replicas": replicas, "resources": resources, "placement": {"constraints": [constraint]}}}


nodes: dict[str, object] = {f"m{it}": {"role": "manager"} for it in range(3)}
nodes |= {f"w{it}": {} for it in range(100)}
nodes["lost"] = {"memory": "4GiB", "labels": {"small": "1", "both": "1"}}
nodes["first"] = {"memory": "2GiB", "labels": {"small": "1", "both": "1", "busy": "1"}}
nodes["second"] = {"memory": "2GiB", "labels": {"small": "1", "busy": "1"}}
put("nodes.yml", json.dumps({"nodes": nodes}))
services = {
    "a": service("node.labels.busy == 1", replicas=6),
    "b": service("node.labels.both == 1", "1500M"),
    "c": service("node.labels.small == 1", "1500M"),
    "filler": service("node.labels.small != 1", replicas=1200),
}
put("stack.yml", json.dumps({"services": services, "networks": {"default": {"ipam": {"config": [{"subnet": "10.50.0.0/16"}]}}}}))
for options in ("--down lost", "--format html"):
    run(f"plan -c stack.yml shop {options}").says("whether all tasks will recover if lost fails depends on chance")

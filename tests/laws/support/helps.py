"""Follows the help of a placement finding, as a user would."""
from __future__ import annotations

import re

from support.trial import Broken
from support.world import Tree, World, merged


def keys_of(world: World, service: str) -> Tree:
    """The settings of a service, by its key or its name in the swarm. Keys are unique among the stacks."""
    key = service.rpartition("_")[2]
    found: Tree = next(it["services"][key] for it in world.documents.values() if key in it["services"])
    return found


def edit_of_deploy(action: str) -> Tree | None:
    """The keys that an action sets under `deploy`, or `None` if it asks for something else."""
    if found := re.match(r"reserve (?:at most )?(\S+) CPU", action):
        return {"resources": {"reservations": {"cpus": found[1]}}}
    if found := re.match(r"reserve (\S+) of memory for each task", action):
        return {"resources": {"reservations": {"memory": found[1]}}}
    if found := re.match(r"reserve at most (\S+) GiB", action):
        return {"resources": {"reservations": {"memory": f"{found[1]}G"}}}
    if found := re.match(r"run (\d+) replicas? ", action):
        return {"replicas": int(found[1])}
    if found := re.match(r"set `deploy.placement.max_replicas_per_node` to (\d+)", action):
        return {"placement": {"max_replicas_per_node": int(found[1])}}
    if action.startswith("use `order: stop-first`"):
        return {"update_config": {"order": "stop-first"}}
    return None


def follow(world: World, action: str, service: str) -> None:
    """Applies one action of the help for this service to the stack files or the inventory."""
    nodes = world.others["nodes.yml"]
    if edit := edit_of_deploy(action):
        other = re.search(r"(?:task|replicas?) of (\w+) instead", action)
        deploy = keys_of(world, other[1] if other else service)["deploy"]
        deploy |= merged(deploy, edit)
    elif found := re.match(r"add (\d+) nodes? like (\w+)", action):
        model = nodes.partition(f"  {found[2]}: ")[2].partition("\n")[0]
        nodes += "".join(f"  added{it}: {model}\n" for it in range(int(found[1])))
    elif labels := re.findall(r"docker node update --label-add (\w+)=(\w+) (\w+)", action):
        with_room = iter(re.findall(r"\w+", action.partition("there is room on")[2]))
        for name, value, written in labels:
            node = next(with_room, "m1") if written.startswith("NODE") else written
            nodes = re.sub(rf"(  {node}: .*labels: {{)", rf"\1{name}: {value}, ", nodes)
    elif action == "publish a different port":
        keys_of(world, service)["ports"][0]["published"] = 7900
    else:
        raise Broken(f"the help for {service} is not an edit that can be applied: {action}")
    world.others["nodes.yml"] = nodes

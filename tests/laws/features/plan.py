"""Laws about placement, on which `plan` and the other commands must agree."""
from __future__ import annotations

import json
import re
from copy import deepcopy

from support.full_swarms import release, tight
from support.helps import follow
from support.scenes import bare
from support.trial import Broken, Redraw, Trial, rules_in, verdict_line
from support.world import MIXED, NODES, Tree, commands, draw, merged, script


def check_knows_what_plan_knows(trial: Trial) -> None:
    """Each stack fits alone, but all together do not. The failure is certain if one script deploys them."""
    world = trial.start(trial.rng.choice(["separate", "environments"]), unknown=0)
    if len(world.stacks) < 2 or not world.has_script:
        raise Redraw
    world.others["nodes.yml"] = NODES
    resources = {"limits": {"memory": "10G"}, "reservations": {"memory": "10G"}}
    pinned: Tree = {"deploy": {"placement": {"constraints": ["node.hostname == w1"]}, "resources": resources}}
    keys = trial.rng.choice([{"ports": ["7000:80"]}, pinned])
    for stack in world.stacks:
        trial.add_service(world, keys, stack.files[-1])
    trial.expect(1, "plan")
    trial.expect(1, "check")


def commands_agree(trial: Trial) -> None:
    """The stacks fill their swarm exactly, or leave room for one more task on each node. Then the last one changes."""
    world, rng = bare(trial, "separate"), trial.rng
    if len(world.stacks) < 2:
        raise Redraw
    nodes, has_room = rng.randint(1, 4), rng.random() < 0.3
    edit, way = rng.choice(["start-first", "more-replicas", "larger-reservation"]), rng.choice(sorted(MIXED))
    world.traits += [way, edit, "room" if has_room else "full"]
    cpus = 2 * (len(world.stacks) + has_room) + 1
    world.others["nodes.yml"] = "nodes:\n" + "".join(
        f"  m{it + 1}: {{role: {'worker' if it else 'manager'}, cpus: {cpus}, memory: 64GiB}}\n" for it in range(nodes))
    for stack in world.stacks:
        deploy: Tree = {"replicas": nodes, "resources": {"limits": {"memory": "1G"}, "reservations": {"cpus": "2"}}}
        service = {"image": f"registry.example.org/{stack.name}/web:1.4.2", "deploy": deploy}
        world.documents[stack.files[0]] = {"services": {"web": service}}
    first, *rest = commands(world)
    world.others |= MIXED[way](first, rest)
    trial.commit(world)
    service["image"] = f"registry.example.org/{stack.name}/web:1.5.0"
    if edit == "start-first":
        deploy["update_config"] = {"order": "start-first"}
    elif edit == "more-replicas":
        deploy["replicas"] += 1
    else:
        deploy["resources"]["reservations"]["cpus"] = "4"
    trial.show(world)
    for line in ("plan", "plan --format json", f"plan {stack.name}", "check", f"check --changed {stack.files[0]}", "diff --git HEAD"):
        trial.expect(0 if has_room else 1, line)


def first_run_answers(trial: Trial) -> None:
    """Without an inventory, `plan` and `ports` answer for an assumed swarm, and `init` writes one that they accept."""
    world = draw(trial.rng)
    if world.others.pop("nodes.yml", None):
        world.traits.remove("inventory")
    trial.commit(world)
    if "nodes are not known" not in " ".join(trial.expect(0, "plan").split()):
        raise Broken("`plan` does not say that the nodes are not known")
    ports = trial.expect(0, "ports")
    if missing := [it for it in ("2377", "7946", "4789", "9001") if it not in ports]:
        raise Broken(f"`ports` does not list {missing[0]}")
    for line in ("check", "init", "check", "plan", "ports"):
        trial.expect(0, line)


def errors_are_certain(trial: Trial) -> None:
    """Placement fails only if no order of the services has room for all tasks. If only some have, that is a warning."""
    world, chance = tight(trial.rng)
    trial.commit(world)
    code, report = trial.report("check")
    rules = rules_in(report)
    is_warned = "warning placement-order-dependent" in rules
    if code != int(chance == 0) or chance > 0 and is_warned != (chance < 1):
        raise Broken(f"all tasks run in {chance:.0%} of the deploys, but `check` exits with {code} and has {rules}")
    trial.expect(code, "plan")

    if chance > 0:
        release(world, trial.rng)
        trial.show(world)
        trial.expect(0, "diff HEAD")


def first_help_works(trial: Trial) -> None:
    """One service of a nearly full swarm asks for more. Each error goes away if the user follows its first help."""
    world, _ = tight(trial.rng)
    demands: list[Tree] = [
        {"replicas": 7},
        {"resources": {"reservations": {"memory": "8G"}}},
        {"resources": {"reservations": {"cpus": "12"}}},
        {"placement": {"constraints": ["node.labels.tier == front"]}},
        {"update_config": {"order": "start-first"}},
    ]
    keys = trial.rng.choice([it for document in world.documents.values() for it in document["services"].values()])
    keys["deploy"] = merged(keys["deploy"], trial.rng.choice(demands))
    trial.commit(world)

    errors = trial.findings("error")
    if not errors:
        raise Redraw
    for error in errors:
        action = re.split(r"\n|[;,] or ", error["help"])[0]
        repaired = deepcopy(world)
        follow(repaired, action, error["service"])
        trial.show(repaired)
        if any((it["rule"], it["service"]) == (error["rule"], error["service"]) for it in trial.findings("error")):
            raise Broken(f"{error['rule']} remains for {error['service']} after its first help: {action}")


def cell_agrees_with_down(trial: Trial) -> None:
    """A proxy, a database and their client are in three stacks. Three managers keep the quorum in every failure."""
    rng, nodes = trial.rng, ["m1", "m2", "m3", "w1"]
    services: dict[str, Tree] = {
        "edge": {"image": "traefik:v3.7", "command": ["--providers.swarm"], "ports": ["80:80"],
                 "volumes": ["/var/run/docker.sock:/var/run/docker.sock:ro"]},
        "data": {"image": "redis:8.2", "volumes": rng.choice([[], ["data:/data"]])},
        "shop": {"image": "registry.example.org/shop:1.4.2", "environment": rng.choice([[], ["REDIS_URL=redis://data_main:6379"]])},
    }
    route = ["traefik.enable=true", "traefik.http.routers.shop.rule=Host(`shop.example.org`)",
             "traefik.http.services.shop.loadbalancer.server.port=80"]
    for stack, keys in services.items():
        constraint = rng.choice(["node.role == manager", f"node.hostname == {rng.choice(nodes[:3])}"])
        deploy = {"replicas": 1 if stack == "data" else rng.randint(1, 2), "placement": {"constraints": [constraint]},
                  "labels": rng.choice([route, []]) if stack == "shop" else []}
        document = {"services": {"main": keys | {"networks": ["shared"], "deploy": deploy}},
                    "networks": {"shared": {"external": True}}, "volumes": {"data": {}}}
        trial.write({f"{stack}.yml": json.dumps(document)})
    trial.write(script([f"docker stack deploy -c {it}.yml {it}" for it in services]))
    trial.write({"nodes.yml": "nodes:\n" + "".join(f"  {it}: {{role: {'worker' if it == 'w1' else 'manager'}}}\n" for it in nodes)})

    for command in ("plan", f"plan {rng.choice(sorted(services))}"):
        table, _, notes = trial.expect(0, command).partition("IF IT FAILS")[2].partition("\n\n")
        table = table.replace("m1..3", "m1, m2, m3")
        rows = [" ".join(it.split()) for it in re.split(r"\n(?= {0,2}\S)", table)]
        for node in nodes:
            row = next((it for it in rows if node in it.split(" manager ")[0]), None)
            if row is None:
                raise Broken(f"`{command}` has no row for {node}")
            is_lasting = re.search("(stays? down|without data|fewer tasks):", row) is not None
            verdict = verdict_line(trial.expect(int(is_lasting), f"{command} --down {node}"))
            # A cell with facts of its own leaves the data to the note below the table. Only managers can have it.
            might_have_data = ("and their data" in notes and node != "w1") if ":" in row else "unless data is here" in row
            if not is_lasting and verdict.startswith("✓") == might_have_data:
                raise Broken(f"`{command}` says '{row}', but with `--down {node}` it says '{verdict}'")
            if bool(re.search("stays? down:", row)) != ("will stay down" in verdict):
                raise Broken(f"`{command}` says '{row}', but the verdict of `--down {node}` is '{verdict}'")


LAWS = [
    check_knows_what_plan_knows,
    commands_agree,
    first_run_answers,
    errors_are_certain,
    first_help_works,
    cell_agrees_with_down,
]

"""A network that any script creates has its MTU compared with that of the nodes. The help changes that command."""
from edits import web
from mocks import Run, put, run

MTU = "com.docker.network.driver.mtu"


def check(options: str, script: str = "deploy.sh") -> Run:
    put("setup.sh", "")
    put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
    deploy = "docker stack deploy -c stack.yml shop\n" if script == "deploy.sh" else ""
    put(script, f"#!/bin/sh\ndocker network create -d overlay --attachable {options} edge\n{deploy}")
    return run("check --select mtu-too-large")


put("nodes.yml", "defaults: {mtu: 1450}\nnodes:\n  m1: {role: manager}\n  w1: {role: worker}\n")
put("stack.yml", web("networks: [front]") + "networks:\n  front: {external: true, name: edge}\n")
check("").says(f"`edge` sends packets of up to 1500 bytes.*add `--opt {MTU}=1450` .* at deploy.sh:2")
check("--opt encrypted", "setup.sh").says("at setup.sh:2")
check(f"-o {MTU}=1460").says(f"up to 1460 bytes.*use `--opt {MTU}=1450`")

for right in [f"--opt {MTU}=1450", f"--opt={MTU}=1400", f'-o "{MTU}=$MTU"', "$OPTIONS"]:
    check(right).verdict("✓")

run("explain '504 Gateway Timeout'").says("MTU of the overlay network")

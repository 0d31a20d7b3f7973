"""A service that only reads a local volume, and is pinned away from all its writers, sees it empty."""
from mocks import Run, put, run


def service(name: str, constraint: str, mode: str = "rw") -> str:
    return f"""  {name}:
    image: example/{name}:1.4
    volumes: ['files:/srv/files:{mode}']
    deploy: {{placement: {{constraints: [{constraint}]}}}}
"""


def check(*services: str, volume: str = "{}") -> Run:
    put("stack.yml", f"services:\n{''.join(services)}volumes:\n  files: {volume}\n")
    return run("check --select volume-shared-by-services")


APP = service("app", "node.hostname == w1")
AWAY = service("backup", "node.hostname == w2", "ro")
EMPTY = "`backup` will see an empty volume `files`.*constraints of `app`"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")

for has_inventory in [False, True]:
    if has_inventory:
        put("nodes.yml", "nodes:\n  m1: {role: manager}\n  w1: {role: worker}\n  w2: {role: worker}\n")
    check(APP, AWAY).says(EMPTY).says("1 warning")
    check(APP, service("backup", "node.hostname == w1", "ro")).verdict("✓")
    check(APP, service("peer", "node.hostname == w2")).verdict("✓")
    check(APP, service("peer", "node.hostname == w2"), AWAY).verdict("✓")
    for shared in [
        "{external: true}",
        "{driver_opts: {type: nfs, o: addr=192.0.2.9, device: ':/files'}}",
        "{driver_opts: {type: none, o: bind, device: /mnt/files}}",
    ]:
        check(APP, AWAY, volume=shared).verdict("✓")

check(APP, service("backup", "node.role == manager", "ro")).says(EMPTY)
run("explain 'This node is not a swarm manager.'").says("backup would be empty")

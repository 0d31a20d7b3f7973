"""A service on an undeclared network is sent to the network of the services that it calls. No fix isolates it."""
from pathlib import Path

from mocks import expect, put, run


def follow(of_worker: str, of_cache: str, variable: str = "CACHE_HOST: cache") -> tuple[str, bool]:
    """Returns the first action of the help, and whether the fix declares the network."""
    put("stack.yml", f"""services:
  worker:
    image: example/shop:4.2
    environment: {{{variable}}}
    networks: [{of_worker}]
  cache:
    image: example/cache:7.2
    networks: [{of_cache}]
networks:
  backbone: {{external: true}}
""")
    found = run("check --select undefined-network --format json").findings()[0]["help"]
    run("check --select undefined-network --fix --unsafe-fixes")
    return found.splitlines()[0].split(";")[0], "\n  oldnet:" in Path("stack.yml").read_text()


DECLARED = ("add `oldnet` under the top-level `networks`", True)
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
for found, wanted in [
    (follow("oldnet", "backbone"), ("use `backbone`, which leads to `cache`", False)),
    (follow("oldnet", "backbone", "REDIS_URL: 'redis://shop_cache'"), ("use `backbone`, which leads to `cache`", False)),
    (follow("oldnet", "default"), ("use `default`, which leads to `cache`", False)),
    (follow("oldnet", "backbone, oldnet"), DECLARED),
    (follow("oldnet, backbone", "backbone"), DECLARED),
    (follow("oldnet", "backbone", "MODE: batch"), DECLARED),
]:
    expect(found == wanted, f"the help and the fix are {found}, and not {wanted}")

put("data.yml", "services:\n  store:\n    image: example/store:1\n    networks: [backbone]\n"
                "networks:\n  backbone: {external: true}\n")
put("deploy.sh", "docker stack deploy -c data.yml data\ndocker stack deploy -c stack.yml shop\n")
found = follow("oldnet", "backbone", "DB_HOST: data_store")
expect(found == ("use `backbone`, which leads to `store`", False), f"for another stack, they are {found}")

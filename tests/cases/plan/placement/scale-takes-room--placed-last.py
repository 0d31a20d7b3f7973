"""The extra tasks of `--scale` get only the room that the other services leave, in whichever stack those are."""
from mocks import objects, put, run

SERVICE = "  %s: {image: 'example/app:1.0', deploy: {replicas: %d, resources: {reservations: {memory: %s}}}}\n"
put("nodes.yml", "nodes: {alder: {role: manager, memory: 8GiB}, birch: {memory: 8GiB}}\n")
put("deploy.sh", "docker stack deploy -c shop.yml shop\ndocker stack deploy -c stats.yml stats\n")
put("shop.yml", "services:\n" + SERVICE % ("api", 2, "1G") + SERVICE % ("search", 1, "4G"))
put("stats.yml", "services:\n" + SERVICE % ("store", 1, "4G"))

for count in (16, 500):
    done = run(f"plan --scale api={count} --format json").exits(1)
    placed = {it["name"]: it["placed"] for it in objects(done.report) if it.keys() >= {"name", "placed"}}
    done.expect(placed == {"shop_api": 8, "shop_search": 1, "stats_store": 1}, f"places {placed}")
run("plan --scale api=8").exits(0)
run("plan --add 4cpu8GiB,role=manager").exits(0).says("--add 4cpu8GiB,manager")

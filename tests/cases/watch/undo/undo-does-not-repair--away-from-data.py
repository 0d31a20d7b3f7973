"""A rollback is offered only if its task can start nowhere but on the data."""
from mocks import Engine, run
from releases import pause, release


def watch(*versions):
    """Each version is a node and a volume. The last one fails. Without a node, it has no constraint."""
    engine = Engine()
    engine.deploy("services: {db: {image: 'example/db:0', volumes: ['data:/data']}}\nvolumes: {data: {}}", running=False)
    for number, (node, volume) in enumerate(versions, 1):
        template = release(engine, "shop_db", f"example/db:{number}")
        template["Placement"]["Constraints"] = [f"node.hostname == {node}"] if node else []
        template["ContainerSpec"]["Mounts"][0]["Source"] = volume
        if number < len(versions):
            engine.add_task("shop_db", "shutdown", "shutdown", node=node or "alder")
    pause(engine, "shop_db", node=node or "birch")
    return run("watch shop").exits(1)


HOME = ("alder", "data")
for other in (("birch", "data"), ("alder", "empty")):
    watch(HOME, other).says("service rollback")
    watch(HOME, other, HOME).says("without the data").lacks("To undo")
watch(HOME, HOME).says("--image example/db:1")
watch((None, "data"), (None, "data")).says("without the data").lacks("To undo")

"""The database is stopped, is reached through a pooler, and is not part of the watched stack."""
from mocks import Engine, run
from releases import crash_loop, release

NETWORK = "networks: {default: {external: true, name: backend}}"
DATA = "services: {pool: {image: 'example/pool:1', environment: {DB_HOST: db}}, db: {image: 'example/db:1'}}"
engine = Engine()
engine.deploy(f"{DATA}\n{NETWORK}", "data")
engine.deploy("services: {till: {image: 'example/till:1.0', environment: {DB: 'pg://pool/till'}}}\n" + NETWORK, running=False)
release(engine, "shop_till", "example/till:1.1", "paused")
crash_loop(engine, "shop_till")
run("watch shop").exits(1).says("To undo it")

database = engine.service("data_db")
database["Spec"]["Mode"]["Replicated"]["Replicas"] = 0
engine.tasks = [it for it in engine.tasks if it["ServiceID"] != database["ID"]]
run("watch shop").exits(1).says("shop_till depends on data_db, which is down").lacks("To undo it")

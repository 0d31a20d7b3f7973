"""However the address of the stopped database is written, `watch` names it instead of offering an undo."""
from incidents import FIXED, GOOD, database, deployed, stack, with_digest
from mocks import run
from releases import crash_loop, past_task, release

for setting in ("DB_URL=postgres://tasks.db/shop", "DB_HOSTNAME=db", "CONNECTION=Server=db;Database=shop"):
    till = f"image: '{GOOD}', environment: ['{setting}'], deploy: {{replicas: 2}}"
    engine = deployed(stack(till=till, db=database(size="replicas: 0")))
    past_task(engine, "shop_till", "running", 3000, 2990)
    release(engine, "shop_till", with_digest(FIXED), "paused")
    crash_loop(engine, "shop_till", slot=2)
    run("watch shop").exits(1).says("depends on shop_db, which is down").lacks("To undo it")

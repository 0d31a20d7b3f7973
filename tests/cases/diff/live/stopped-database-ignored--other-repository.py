"""The database belongs to a stack whose files are elsewhere, so only the swarm shows what the address means."""
from incidents import FIXED, GATE, GOOD, database, deployed, stack
from mocks import put, run
from releases import past_task

NETWORK = "networks: {back: {external: true}}\n"


def shop(image: str, host: str) -> str:
    return stack(till=f"image: '{image}', environment: {{DB_HOST: {host}}}, networks: [back]") + NETWORK


engine = deployed(shop(GOOD, "data_db"))
past_task(engine, "shop_till", "running", 3000, 2990)
engine.deploy(stack(db=database(size="replicas: 0", more="networks: [back]")) + NETWORK, "data")

put("stack.yml", shop(FIXED, "data_db"))
run(GATE).exits(1).says("`till` will restart while `data_db` is down").lacks("--only")
# Switching to another database is a way out.
put("stack.yml", shop(FIXED, "standby.example.org"))
run(GATE).exits(0).says("till will restart")

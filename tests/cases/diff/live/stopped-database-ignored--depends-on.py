"""Only `depends_on` shows the client. The partial release must leave it out, or it would be the very deploy that was stopped."""
from incidents import FIXED, GATE, GOOD, database, deployed, stack
from mocks import put, run
from releases import past_task


def shop(till: str, docs: str) -> str:
    return stack(till=f"image: '{till}', depends_on: [db]", docs=f"image: '{docs}'",
                 db=database("node.hostname == cedar", "replicas: 0"))


engine = deployed(shop(GOOD, GOOD))
for name in ("shop_till", "shop_docs"):
    past_task(engine, name, "running", 3000, 2990)

put("stack.yml", shop(FIXED, GOOD))
run(GATE).exits(1).says("`till` will restart while `db` is down").lacks("--only")
put("stack.yml", shop(FIXED, FIXED))
run(GATE).exits(1).says("--only docs shop")

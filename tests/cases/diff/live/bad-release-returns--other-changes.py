"""A version that was rolled back holds up another service, so the report says how to release only that one."""
from incidents import BAD, BAD_AGAIN, FIXED, GATE, GOOD, deployed, stack, with_digest
from mocks import put, run
from releases import past_task, release

engine = deployed(stack(till=f"image: '{GOOD}'", docs=f"image: '{GOOD}'"))
for name in ("shop_till", "shop_docs"):
    past_task(engine, name, "running", 90, 85)
release(engine, "shop_till", with_digest(BAD), "rollback_completed")
service = engine.service("shop_till")
service["Spec"], service["PreviousSpec"] = service["PreviousSpec"], service["Spec"]

put("stack.yml", stack(till=f"image: '{BAD_AGAIN}'", docs=f"image: '{FIXED}'"))
run(GATE).exits(1).says("was rolled back before").says("--only docs shop")

"""Someone went back with `docker service update --image`. A new tag for the replaced image must not bring it back."""
from incidents import BAD, BAD_AGAIN, FIXED, GATE, GOOD, deployed, stack, with_digest
from mocks import commit, put, run
from releases import past_task, release

# An image that the history has is not reported as a manual change.
put("stack.yml", stack(till=f"image: '{GOOD}'"))
commit()
engine = deployed(stack(till=f"image: '{BAD}'"))
past_task(engine, "shop_till", "shutdown", 1000, 100)
release(engine, "shop_till", with_digest(GOOD), "completed")
# Only `docker stack deploy` updates this label.
engine.service("shop_till")["Spec"]["Labels"]["com.docker.stack.image"] = BAD
past_task(engine, "shop_till", "running", 90, 85)

put("stack.yml", stack(till=f"image: '{BAD_AGAIN}'"))
run(GATE).exits(1).says("was replaced by hand")
put("stack.yml", stack(till=f"image: '{FIXED}'"))
run(GATE).exits(0).says("till will restart")

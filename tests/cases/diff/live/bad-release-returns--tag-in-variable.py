"""The job also passes the commit to the program. That makes no new version, but any other new value might be the fix."""
from incidents import BAD, BAD_AGAIN, GATE, GOOD, deployed, stack, with_digest
from mocks import put, run
from releases import crash_loop, past_task, release


def till(image: str, mode: str = "fast") -> str:
    tag = image.rpartition(":")[2]
    return stack(till=f"image: '{image}', environment: {{MODE: {mode}, RELEASE: till@{tag}}}, labels: {{commit: {tag}}}, "
                      "deploy: {replicas: 2}")


engine = deployed(till(GOOD))
past_task(engine, "shop_till", "running", 3000, 2990)
container = release(engine, "shop_till", with_digest(BAD), "paused")["ContainerSpec"]
container["Env"] = ["MODE=fast", "RELEASE=till@b2"]
container["Labels"]["commit"] = "b2"
crash_loop(engine, "shop_till", slot=2)

put("stack.yml", till(BAD_AGAIN))
run(GATE).exits(1).says("failing-version-deployed")
put("stack.yml", till(BAD_AGAIN, "safe"))
run(GATE).exits(0).says("The last working task can stop")

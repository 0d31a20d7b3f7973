"""While a service fails, no secret is listed, nor a config that its lost version might have had. Old crashes hold nothing back."""
from mocks import MONTH, Engine, record, run
from releases import crash_loop, past_task

engine = Engine()
engine.deploy("services: {till: {image: 'example/till:1.1'}}", running=False)
crash_loop(engine, "shop_till")
for stack in ("shop", "blog"):
    labels = {"com.docker.stack.namespace": stack}
    engine.configs.append(record(f"config {stack}", {"Name": f"{stack}_site_v1", "Labels": labels, "Data": "eA=="}, MONTH))
    engine.add_secret(f"{stack}_key_v1", labels)

report = run("unused").exits(0).says("config rm blog_site_v1").lacks("shop_site_v1|secret rm")
report.says("1 config and 2 secrets are not listed, because shop_till is failing")
run("unused --format json").exits(0).says("shop_till is failing").lacks("key_v1")

engine.tasks.clear()
for ago in (900, 893, 886):
    past_task(engine, "shop_till", "failed", ago, ago - 7)
past_task(engine, "shop_till", "running", 879, 870)
run("unused").exits(0).says("secret rm blog_key_v1 shop_key_v1").lacks("failing")

"""Six services fail for three reasons."""
from mocks import Engine, run, timestamp

engine = Engine()
KEYS = "healthcheck: {test: [CMD, /probe]}, deploy: {restart_policy: {condition: none}}"
engine.deploy("services:\n" + "".join(f"  {it}: {{image: 'example/{it}:1', {KEYS}}}\n" for it in "abcdef"), running=False)
for name in "ab":
    engine.add_task(f"shop_{name}", "complete", "shutdown")
for name in "cd":
    engine.add_task(f"shop_{name}", "rejected", "shutdown", error=f"No such image: example/{name}:1")
for name, age in (("e", 20), ("f", 40)):
    error = "task: non-zero exit (137): dockerexec: unhealthy container"
    engine.add_task(f"shop_{name}", "failed", "shutdown", error=error)["CreatedAt"] = timestamp(age)
result = run("watch shop --timeout 20s").exits(1).says("--force shop_a.*--force shop_b")
result.expect(result.stdout.count("\nWhy ") == 3, "does not have three explanations")

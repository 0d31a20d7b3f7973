"""A worker may exit with 0 every 20 seconds, even if it is never seen running. A server may not, nor may a program that exits at once."""
from mocks import Engine, run
from releases import past_task

for keys, life, code in (
    ("", 25, 0),
    ("command: php artisan queue:work --max-time=20", 25, 0),
    ("ports: ['80:80']", 25, 1),
    ("", 6, 1),
):
    engine = Engine()
    engine.deploy(f"services: {{worker: {{image: 'example/worker:1', {keys}}}}}", running=False)
    for number in (4, 3, 2, 1):
        past_task(engine, "shop_worker", "complete", number * life + 2, (number - 1) * life + 2)
    past_task(engine, "shop_worker", "ready", 2, 1)
    run("watch shop --timeout 40s").exits(code).says("keeps failing" if code else "all services are running")

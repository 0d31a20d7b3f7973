"""An earlier crash loop is context if Swarm tries again, and the reason if it has given up."""
from mocks import Engine, run, timestamp

engine = Engine()
engine.deploy("services: {web: {image: 'example/web:1.2', deploy: {restart_policy: {max_attempts: 3}}}}", running=False)
for ago in (50, 40, 30, 20):
    engine.add_task("shop_web", "failed", "shutdown")["CreatedAt"] = timestamp(ago)
engine.service("shop_web")["UpdatedAt"] = timestamp()
run("watch shop --timeout 20s").exits(1).says("will not restart it")
engine.add_task("shop_web", "starting")
run("watch shop --timeout 2s").says("is not ready").says("before this deploy, shop_web.1").lacks("keeps failing")

"""A release of three services: one is done, one is paused, and Swarm has rolled one back. The verdict says what each runs.
Only the paused one is to be rolled back, and the services that the deploy left alone are not listed."""
import copy
import json

from mocks import Engine, put, run, timestamp

STACK = "services: {%s}\n" % ", ".join(f"{it}: {{image: 'example/{it}:1'}}" for it in ("api", "cron", "db", "web", "worker"))
engine = Engine()
engine.deploy(STACK)
put("stack.yml", STACK)


def update(name, state):
    service = engine.service(name)
    service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
    if state:
        container = service["Spec"]["TaskTemplate"]["ContainerSpec"]
        container["Image"] = container["Image"].replace(":1", ":2")
        service["UpdateStatus"] = {"State": state, "StartedAt": timestamp(), "Message": state}


update("shop_db", None)
update("shop_cron", "completed")
engine.service("shop_cron")["UpdateStatus"] |= {"StartedAt": timestamp(7200), "CompletedAt": timestamp(7100)}
update("shop_web", "completed")
engine.set_state(next(it for it in engine.tasks if it["ServiceID"] == engine.service("shop_web")["ID"]), "shutdown", "shutdown")
engine.add_task("shop_web", "running")
update("shop_worker", "paused")
engine.add_task("shop_worker", "failed", "shutdown")
engine.service("shop_api")["UpdateStatus"] = {"State": "rollback_completed", "StartedAt": timestamp()}

result = run("watch shop -c stack.yml").exits(1)
result.stdout = result.stdout[result.stdout.index("✗"):]
result.says("shop_api rolled back.*using example/api:1 shop_worker the update is paused.*using example/worker:1")
result.says("shop_web done: 1/1 tasks running; using example/web:2").lacks("shop_db|shop_cron")
result.says("deploy again: docker stack deploy -c stack.yml shop")
result.says("shop_worker # restores image example/worker:1").lacks("shop_(api|web) #")

end = json.loads(run(f"watch shop --format json -H {engine.host}").exits(1).stdout.splitlines()[-1])
undo = {it["service"]: it["undo"] for it in end["states"]}
result.expect(undo["shop_api"] is None and undo["shop_web"] is None and engine.host in undo["shop_worker"], f"has the wrong commands in JSON: {undo}")

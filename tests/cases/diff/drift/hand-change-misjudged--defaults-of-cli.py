"""`--update-parallelism` also fills in `monitor: 5s`. Once the file has the value that the user chose, the job passes."""
from mocks import SECOND, Engine, commit, put, run

STACK = "services: {api: {image: 'example/api:1', deploy: {replicas: 4}}}"
JOB = "diff --live --new --fail-on warning --images=false shop"
put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
put("stack.yml", STACK)
commit()
engine = Engine()
engine.deploy(STACK)
engine.service("shop_api")["Spec"]["UpdateConfig"] = {
    "Parallelism": 2, "FailureAction": "pause", "Monitor": 5 * SECOND, "MaxFailureRatio": 0, "Order": "stop-first",
}
run(JOB).exits(1).says("manual change to `deploy.update_config.parallelism` of")

put("stack.yml", STACK.replace("replicas: 4", "replicas: 4, update_config: {parallelism: 2}"))
run(JOB).exits(0).lacks("manual change")

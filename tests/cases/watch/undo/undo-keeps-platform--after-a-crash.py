"""One release crashed, and the next is for arm64 only. Setting the image of 1.0 keeps the arm64 filter, and repairs nothing."""
import copy

from mocks import Engine, put, run, timestamp

STACK = """
services:
  till:
    image: registry.example.com/till:1.0
"""


def release(tag, digit, architecture):
    """Stores a release as the client sends it after asking the registry."""
    service["PreviousSpec"], service["Spec"] = service["Spec"], copy.deepcopy(service["Spec"])
    image = f"registry.example.com/till:{tag}"
    template = service["Spec"]["TaskTemplate"]
    template["ContainerSpec"]["Image"] = f"{image}@sha256:{digit * 64}"
    template["Placement"] = {"Platforms": [{"Architecture": architecture, "OS": "linux"}]}
    service["Spec"]["Labels"]["com.docker.stack.image"] = image
    put("stack.yml", STACK.replace("1.0", tag))


def update(state):
    service["UpdatedAt"] = timestamp(20)
    service["UpdateStatus"] = {"State": state, "StartedAt": timestamp(20), "Message": state}


put("deploy.sh", "docker stack deploy --with-registry-auth -c stack.yml shop\n")
engine = Engine()
engine.deploy(STACK, running=False)
service = engine.service("shop_till")
release("1.0", "a", "amd64")
engine.add_task("shop_till", "shutdown", "shutdown")["CreatedAt"] = timestamp(3000)
release("1.1", "b", "amd64")
engine.add_task("shop_till", "failed", "shutdown")["CreatedAt"] = timestamp(600)
release("1.2", "c", "arm64")
update("updating")
engine.add_task("shop_till", "pending", node=None, error="no suitable node (unsupported platform on 3 nodes)")
report = run("watch shop --timeout 8s").exits(1).says("platform filter")
report.lacks(r"service update [^#]*--image").lacks(r"service rollback (--\S+ )*shop_till")

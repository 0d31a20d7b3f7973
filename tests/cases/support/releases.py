"""Releases on the mock Engine, and their tasks."""
from __future__ import annotations

import copy
from typing import Any

from mocks import Engine, Json, timestamp


def release(engine: Engine, name: str, image: str, state: str | None = None) -> Json:
    """Gives a service a new image, and leaves its tasks as they are. Returns its new task template."""
    service = engine.service(name)
    service["PreviousSpec"] = service["Spec"]
    service["Spec"] = copy.deepcopy(service["Spec"])
    service["Spec"]["Labels"]["com.docker.stack.image"] = image
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = image

    service |= {"UpdatedAt": timestamp(), "Version": {"Index": service["Version"]["Index"] + 5}}
    if state:
        service["UpdateStatus"] = {"State": state, "StartedAt": timestamp(), "Message": f"update {state}"}
    return service["Spec"]["TaskTemplate"]


def pause(engine: Engine, name: str, times: int = 1, node: str = "alder") -> None:
    """Lets new tasks in the first slot fail, for which Swarm pauses the update."""
    for _ in range(times):
        task = engine.add_task(name, "failed", "shutdown", node=node)

    message = f"update paused due to failure or early termination of task {task['ID']}"
    engine.service(name)["UpdateStatus"] = {"State": "paused", "StartedAt": timestamp(5), "Message": message}


def dated(task: Json, created: float, changed: float) -> None:
    """Sets how many seconds ago a task was created, and reached its state."""
    task["CreatedAt"] = timestamp(created)
    task["Status"]["Timestamp"] = timestamp(changed)


def past_task(engine: Engine, name: str, state: str, created: float, changed: float, **options: Any) -> Json:
    """Adds a task that was created, and reached its state, so many seconds ago."""
    usual = {"running": "running", "pending": "running", "ready": "ready"}.get(state, "shutdown")
    task = engine.add_task(name, state, options.pop("desired", usual), **options)
    dated(task, created, changed)
    return task


def crash_loop(engine: Engine, name: str, slot: int = 1) -> None:
    """Fills the history of a slot with crashes of the current version, as Swarm keeps it after half a minute."""
    for ago in (31, 24, 17, 10):
        past_task(engine, name, "failed", ago, ago - 7, slot=slot)
    past_task(engine, name, "ready", 3, 3, slot=slot)

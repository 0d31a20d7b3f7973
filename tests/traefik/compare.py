#!/usr/bin/env python3
"""Runs a sample of the recorded edits on real Traefik again, and compares it with the recordings and with swarm-plan.

    unshare -rn ./compare.py SWARM_PLAN TRAEFIK_3_7_1 TRAEFIK_2_11_2 [STEP]

The sample has one of every STEP edits, by default 16.
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from record import BASES, encoded, record, repository


def findings(program: str, base: str, edit: str) -> set[tuple[str, str]]:
    """Returns the level and the message of each error and warning."""
    with tempfile.TemporaryDirectory() as home:
        root = Path(home, "shop")
        for name, text in repository(base, edit).items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_bytes(encoded(text))
        environment = {"PATH": os.environ["PATH"], "HOME": home, "DOCKER_HOST": f"unix://{home}/none.sock"}
        subprocess.run(["git", "init", "-q", "--template="], cwd=root, env=environment, check=True)
        result = subprocess.run([program, "check", "--format", "json"], cwd=root, env=environment, capture_output=True, check=False)
    return {(it["severity"], it["message"]) for it in json.loads(result.stdout)["findings"] if it["severity"] in ("error", "warning")}


def main(program: str, three: str, two: str, step: str = "16") -> int:
    program = os.path.abspath(program)
    recordings = map(json.loads, Path(__file__).with_name("recordings.jsonl").read_text().splitlines())
    scored = [it for it in recordings if it.get("expect") in ("fault", "valid")]
    sample = {(it["kind"], it["base"], it["edit"]): it["verdict"] for it in scored[:: int(step)]}
    usual = {it: findings(program, it, "") for it in BASES}
    agreed = 0
    for real in (it for it in record(three, two, list(sample)) if "edit" in it):
        base, edit = real["base"], real["edit"]
        recorded, new = sample[real["kind"], base, edit], findings(program, base, edit) - usual[base]
        if real["verdict"] == recorded and bool(new) == (real["expect"] == "fault"):
            agreed += 1
        else:
            print(f"{base}: {edit}\n  Traefik {real['verdict']} (recorded: {recorded}) {real['message']}\n  swarm-plan: {sorted(new)}")
    print(f"swarm-plan agrees with Traefik on {agreed} of {len(sample)} edits")
    return int(agreed != len(sample))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 3 else __doc__)

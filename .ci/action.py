#!/usr/bin/env python3
"""Runs the steps of action.yml like GitHub's runner, and exits with the code of the first step that fails.

Usage: action.py WORKSPACE TEMPORARY-FOLDER [INPUT=VALUE...]. Needs PyYAML.
"""
import os
import pathlib
import re
import subprocess
import sys

import yaml

PROJECT = pathlib.Path(__file__).resolve().parent.parent
workspace, temporary, *given = sys.argv[1:]
action = yaml.safe_load((PROJECT / "action.yml").read_text())
values = {f"inputs.{name}": it["default"] for name, it in action["inputs"].items()}
values |= {"github.action_path": str(PROJECT), "runner.temp": temporary, "toJSON(matrix)": "null"}
for it in given:
    name, value = it.split("=", 1)
    values[f"inputs.{name}"] = value


def filled(text):
    return re.sub(r"\$\{\{ (\S+) \}\}", lambda it: values[it[1]], text)


outputs = pathlib.Path(temporary, "outputs")
os.environ["GITHUB_OUTPUT"] = str(outputs)
for step in action["runs"]["steps"]:
    # Only GitHub has a cache.
    if "uses" in step:
        continue
    outputs.write_text("")
    folder = pathlib.Path(workspace, filled(step.get("working-directory", ".")))
    env = os.environ | {name: filled(value) for name, value in step.get("env", {}).items()}
    shell = ["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", filled(step["run"])]
    if code := subprocess.run(shell, cwd=folder, env=env).returncode:
        sys.exit(code)
    for line in outputs.read_text().splitlines():
        name, value = line.split("=", 1)
        values[f"steps.{step['id']}.outputs.{name}"] = value

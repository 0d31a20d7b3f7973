"""A pipe gets the password, and a terminal does not."""
import os
import pty
import subprocess

from mocks import expect, put, run


def on_terminal() -> str:
    reader, writer = pty.openpty()
    subprocess.run([os.environ["SWARM_PLAN"], "config", "-c", "stack.yml", "--only", "api"], stdout=writer, stderr=writer, check=False)
    return os.read(reader, 4096).decode()


put("stack.yml", "services: {api: {image: 'example/api:1', env_file: api.env}}")
put("api.env", "DB_PASSWORD=Kx9v$Tq27LmW")
run("config -c stack.yml --only api").exits(0).says("Tq27LmW")
shown = on_terminal()
expect("Tq27LmW" not in shown and "--show-secrets" in shown, shown)
put("stack.yml", "services: {api: {image: 'example/api:1'}}")
expect("example/api:1" in on_terminal(), "a stack without secrets is not shown")

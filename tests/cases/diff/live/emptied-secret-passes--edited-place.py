"""A password is lost although it is also the user's name, or although the text around its place was edited."""

from mocks import Engine, run
from past import HOUR, JOB, enter_shallow_clone, new_repository, release

TOKEN = "Zq81LmXw04TbVc77"


def job(running: str, today: str, code: int) -> None:
    stack = "services:\n  agent:\n    image: example/agent:1.4\n    {}\n"
    new_repository()
    release(stack.format(today), HOUR)
    Engine().deploy(stack.format(running))
    release(stack.format(today))
    enter_shallow_clone()
    report = run(JOB, DB_PASSWORD="").exits(code)
    (report.says if code else report.lacks)("deploy-input-missing")


URL = "environment: {{URL: 'postgres://{}@db/app'}}"
job(URL.format("postgres:postgres"), URL.format("postgres:${DB_PASSWORD}"), 1)
job(URL.format(f"app:{TOKEN}"), URL.format("shop:${DB_PASSWORD}"), 1)
job(URL.format("app:"), URL.format("shop:${DB_PASSWORD}"), 0)
job(URL.format("app"), URL.format("shop:${DB_PASSWORD}"), 0)
job(f"command: run --token {TOKEN}", "command: run --fast --token ${DB_PASSWORD}", 1)
job("command: run --token --slow", "command: run --fast --token ${DB_PASSWORD} --slow", 0)

"""A service that swarm-cronjob starts needs `condition: none`. As a job, it would lose its schedule."""
from pathlib import Path

from edits import web
from mocks import Run, expect, put, run

CRON = "labels: [swarm.cronjob.enable=true, 'swarm.cronjob.schedule=0 4 * * *'"
MIGRATE = "command: php artisan migrate:fresh --seed"


def check(*settings: str, image: str = "example/shop:4.2", options: str = "") -> Run:
    put("stack.yml", web(*settings, image=image))
    return run(f"check --select one-shot-repeated,deploy-waits-for-one-shot {options}")


put("deploy.sh", "docker stack deploy -c stack.yml shop\n")
for settings in [
    ["command: python reminders.py", "deploy:", "  replicas: 0", f"  {CRON}]"],
    [MIGRATE, "deploy:", "  replicas: 0", f"  {CRON}]"],
    ["deploy:", "  mode: global", f"  {CRON}]", "  restart_policy:", "    condition: any"],
]:
    check(*settings).says("not only on its schedule.*condition` to `none`").lacks("-job")
    check(*settings, options="--fix --unsafe-fixes")
    expect("condition: none" in Path("stack.yml").read_text(), "the fix does not set the condition")
    run("check --select one-shot-repeated").verdict("✓")

# swarm-cronjob can also restart a server, and a restart delay can be a schedule.
check("ports: ['80:80']", "deploy:", f"  {CRON}]").verdict("✓")
check("deploy:", f"  {CRON}, traefik.enable=true]").verdict("✓")
check("deploy:", f"  {CRON}]", image="redis:7.4").verdict("✓")
check("deploy:", f"  {CRON}]", "  restart_policy: {condition: on-failure}").verdict("✓")
check(MIGRATE, "deploy: {restart_policy: {delay: 24h}}").verdict("✓")
check(MIGRATE, "deploy: {restart_policy: {delay: 10s}}").says("replicated-job")

put("deploy.sh", "docker stack deploy --detach=false -c stack.yml shop\n")
check("deploy:", f"  {CRON}]", "  restart_policy: {condition: none}").says("replicas` to 0").lacks("-job")

"""Laws about automatic fixes."""
from __future__ import annotations

import re

from support.trial import Broken, Redraw, Trial

# Keys of a service that look repeated, empty or useless while their variables are unset. `@` is a new variable.
LOOKALIKES = {
    "ports": ['["@:80", "@:80"]', '[{target: "@", published: "@", mode: host}, {target: "@", published: "@", mode: host}]',
              "\n      - target: 80\n        published: @\n      - target: 80\n        published: @", "\n      - @\n      - @"],
    "volumes": ['["/srv/@:/data@", "/srv/@:/data@"]',
                '\n      - {type: bind, source: /srv, target: "/a@"}\n      - {type: bind, source: /srv, target: "/a@"}'],
    "environment": ["\n      - A@=1\n      - A@=1", "\n      - @\n      - @", "\n      A: @\n      B: @"],
    "labels": ["\n      - a@=1\n      - a@=1"],
    "dns_search": ["@", "\n      - a@\n      - a@"],
    "extra_hosts": ['\n      - "h@:192.0.2.1"\n      - "h@:192.0.2.1"'],
    "stop_grace_period": ["@s", "1@ms"],
    "user": ["@", '"@"'],
    "deploy": ["\n      replicas: @",
               "\n      placement:\n        constraints:\n          - node.labels.a == @\n          - node.labels.a == @"],
}


def safe_fix_keeps_specs(trial: Trial) -> None:
    keys = trial.rng.sample(sorted(LOOKALIKES), 5)
    template = "services:\n  web:\n    image: example/web:1.@\n"
    template += "".join(f"    {key}: {trial.rng.choice(LOOKALIKES[key])}\n" for key in keys)
    # The deprecated `external.name` has a safe fix, which shows that the file was fixed at all.
    template += "  cache:\n    image: example/cache:1.4\n    networks: [edge]\n"
    template += "networks:\n  edge:\n    external:\n      name: outer\n"
    default = trial.rng.choice(["", "", ":-81"])
    stack = re.sub("@", lambda it: f"${{V{it.start()}{default}}}", template)
    values = {name: str(8000 + index) for index, name in enumerate(re.findall(r"V\d+", stack))}

    deploys = [{"swarm-plan.toml": '[[stacks]]\nname = "shop"\nfiles = ["stack.yml"]\n'},
               {"deploy.sh": "docker stack deploy -c stack.yml shop\n"}]
    trial.write({"stack.yml": stack} | trial.rng.choice(deploys))
    trial.commit_files()
    before = trial.run("docker", "stack", "config", "-c", "stack.yml", variables=values)
    if before.returncode:
        raise Redraw

    trial.run(trial.program, "check", "--fix", "--show", "info")
    if (trial.root / "stack.yml").read_text() == stack:
        raise Broken("no fix was applied")
    after = trial.run("docker", "stack", "config", "-c", "stack.yml", variables=values)
    if after.stdout != before.stdout:
        raise Broken(f"the safe fixes change the specs:\n{trial.run('git', 'diff').stdout}")


LAWS = [safe_fix_keeps_specs]

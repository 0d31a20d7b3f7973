"""Laws about automatic fixes."""
from __future__ import annotations

import re
import shutil
import string
from contextlib import closing
from pathlib import Path

from acting import ActingEditor

from support.trial import Broken, Redraw, Trial
from support.world import Tree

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


# For each database, its image and the variable of its password.
DATABASES = {"db": ("postgres:17.2", "POSTGRES_PASSWORD"), "orders": ("mariadb:11.4", "MARIADB_ROOT_PASSWORD")}
ENVIRONMENTS = ("prod", "staging")


def environment_block(trial: Trial, name: str, value: str) -> str:
    """The `environment` of a service with one variable, as a list or as a mapping."""
    return f"    environment:\n      {trial.rng.choice([f'- {name}={value}', f'{name}: {value}'])}\n"


def write_environments(trial: Trial) -> dict[tuple[str, str], str]:
    """Writes a base file and an override for each environment. Returns the passwords by their file and service."""
    texts = dict.fromkeys(("stack", *ENVIRONMENTS), "services:\n")
    passwords = {}
    for service, (image, variable) in DATABASES.items():
        for file in texts:
            keys = f"    image: {image}\n" if file == "stack" else "    stop_grace_period: 1m\n"
            if trial.rng.random() < 0.6:
                password = "k7" + "".join(trial.rng.choices(string.ascii_letters + string.digits, k=14))
                passwords[file, service] = password
                keys += environment_block(trial, variable, password)
            texts[file] += f"  {service}:\n{keys}"

    # With different names, the stacks cannot share a secret, so a password in the base file has no fix.
    name = trial.rng.choice(["shop", "shop-{}"])
    script = "".join(f"docker --context {it} stack deploy -c stack.yml -c {it}.yml {name.format(it)}\n" for it in ENVIRONMENTS)
    trial.write({"deploy.sh": script})
    # Git has no copy of a password that is added after this commit.
    trial.commit_files()
    trial.write({f"{file}.yml": text for file, text in texts.items()})
    return passwords


def has_copy(trial: Trial, password: str, unsaved: dict[Path, str]) -> bool:
    """Whether some file has a password, once the `unsaved` texts are saved."""
    files = [it for it in trial.root.rglob("*") if it.is_file() and it not in unsaved]
    return any(password in it for it in unsaved.values()) or any(password.encode() in it.read_bytes() for it in files)


def try_code_actions(trial: Trial, passwords: dict[tuple[str, str], str]) -> None:
    """Chooses each code action at each password, and undoes it."""
    with closing(ActingEditor(trial.program, trial.root, trial.env(), can_pull=True)) as editor:
        for (file, _), password in passwords.items():
            editor.open(f"{file}.yml")
            # A refactoring is left out if a quick fix does the same, unless the editor asks only for refactorings.
            kinds = (None, ["refactor"], ["source.fixAll"])
            for action in [it for only in kinds for it in editor.actions(f"{file}.yml", password, only)]:
                unsaved = editor.choose(action)
                if not all(has_copy(trial, it, unsaved) for it in passwords.values()):
                    raise Broken(f"`{action['title']}` in {file}.yml deletes the only copy of a password")
                shutil.rmtree(trial.root / ".swarm-plan-secrets", ignore_errors=True)


def fix_what_is_offered(trial: Trial) -> None:
    """Applies all fixes. No finding that had a fix may remain, and no other fix may be offered afterwards."""
    def subject(finding: Tree) -> tuple[str, ...]:
        return finding["rule"], finding["path"], finding["service"], finding["message"]

    offered = {subject(it) for it in trial.findings("error", "warning") if it["fix"]}
    summary = trial.run(trial.program, "check", "--fix", "--unsafe-fixes").stderr
    remaining = trial.findings("error", "warning")
    if not_made := offered & {subject(it) for it in remaining}:
        raise Broken(f"`--fix` does not make the offered fixes for {sorted(not_made)}")
    if "more with" in summary or any(it["fix"] for it in remaining):
        raise Broken("a fix is offered after all fixes were applied")


def all_fixes_keep_secrets(trial: Trial) -> None:
    passwords = write_environments(trial)
    if not passwords:
        raise Redraw
    try_code_actions(trial, passwords)
    fix_what_is_offered(trial)

    for (file, _), password in passwords.items():
        if not has_copy(trial, password, {}):
            raise Broken(f"the only copy of a password in {file}.yml is gone")

    for environment in ENVIRONMENTS:
        loaded = trial.run("docker", "stack", "config", "-c", "stack.yml", "-c", f"{environment}.yml")
        if loaded.returncode:
            raise Broken(f"Docker rejects {environment} after the fixes: {loaded.stderr.strip()}")
        for service, (_, variable) in DATABASES.items():
            block = re.search(rf"^  {service}:\n(    .*\n)*", loaded.stdout, re.MULTILINE)
            had_password = any((file, service) in passwords for file in ("stack", environment))
            if block and f"{variable}_FILE" in block[0] and not had_password:
                raise Broken(f"{service} of {environment} got the secret of another stack")
            if block and f"{variable}_FILE" in block[0] and f"{variable}:" in block[0]:
                raise Broken(f"{service} of {environment} has both a password and a secret")


LAWS = [safe_fix_keeps_specs, all_fixes_keep_secrets]

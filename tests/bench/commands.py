"""Measures the CPU time and the peak memory of each command as a repository grows, and prints a Markdown table.

The size is the number of stacks. They have four services each, and run on a mock swarm with one node for every two
stacks, but at least three. `export` and `snapshot` read that whole swarm. `convert` takes one Compose project, which
has as many services as all the stacks together.

The CPU time includes child processes such as Git, but not the mock Engine, which runs in this process. The memory is
that of the largest process. A run counts only if it has the expected exit code and output.

To profile a command, select its row and give the profiler an absolute path for its output:

    commands.py PROGRAM --sizes 200 --runs 1 --only 'diff --live' --wrap 'perf record -g -o /tmp/perf.data'
"""
from __future__ import annotations

import argparse
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "cases/support"))
from mocks import Engine, Json, put

STACK = """
services:
  web:
    image: registry.example.org/<name>/web:<version>
    environment:
      DATABASE_URL: postgres://app@db:5432/app
      REDIS_URL: redis://cache:6379
      SITE: https://<name>.${DOMAIN}
      SMTP_HOST: app000_worker
      LOG_LEVEL: ${LOG_LEVEL:-info}
    configs: [{source: settings, target: /etc/app/settings.ini}]
    networks: [inner, proxy]
    healthcheck: {test: [CMD, /app/health], interval: 10s}
    deploy:
      replicas: 2
      update_config: {order: start-first, failure_action: rollback}
      resources: {limits: {memory: 512M}, reservations: {memory: 128M}}
      labels:
        - traefik.enable=true
        - traefik.swarm.network=proxy
        - traefik.http.routers.<name>.rule=Host(`<name>.${DOMAIN}`)
        - traefik.http.services.<name>.loadbalancer.server.port=8000
  worker:
    image: registry.example.org/<name>/worker:<version>
    command: [work, --queue, default]
    environment:
      REDIS_URL: redis://cache:6379
    networks: [inner, proxy]
    deploy:
      replicas: 2
      resources: {limits: {memory: 256M}, reservations: {memory: 64M}}
  db:
    image: postgres:17.2
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db
    secrets: [db]
    networks: [inner]
    volumes: ["data:/var/lib/postgresql/data"]
    deploy:
      resources: {limits: {memory: 512M}, reservations: {memory: 256M}}
      placement: {constraints: [node.hostname == <node>]}
  cache:
    image: redis:7.4
    networks: [inner]
    deploy:
      resources: {limits: {memory: 128M}}
networks:
  inner: {}
  proxy: {external: true}
volumes:
  data: {}
configs:
  settings: {file: ./settings.ini}
secrets:
  db: {external: true, name: <name>_db}
"""

COMPOSE_SERVICES = """
  <name>-web:
    image: registry.example.org/<name>/web:1.0
    container_name: <name>
    restart: unless-stopped
    depends_on: [<name>-db, <name>-cache]
    environment:
      DATABASE_URL: postgres://app@<name>-db:5432/app
      SITE: https://<name>.${DOMAIN}
    labels:
      - traefik.enable=true
      - traefik.http.routers.<name>.rule=Host(`<name>.${DOMAIN}`)
      - traefik.http.services.<name>.loadbalancer.server.port=8000
  <name>-worker:
    image: registry.example.org/<name>/worker:1.0
    restart: always
    mem_limit: 256m
  <name>-db:
    image: postgres:17.2
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db
    secrets: [db]
    volumes: ["<name>-data:/var/lib/postgresql/data"]
  <name>-cache:
    image: redis:7.4
"""

SCRIPT_START = "#!/bin/bash\nset -euo pipefail\nset -a\n. ./production.env\nset +a\n"
DEPLOY = 'docker stack deploy -c "$name/stack.yml" "$name"'
PROXY_SUBNET = "10.200.0.0/16"
RELEASES = 12
UNRELATED_FILES_PER_STACK = 1_000
BRANCHES = 100
ENVIRONMENTS = ("testing", "staging", "production")

# Linux counts the memory of the process that starts a program toward the program's peak. So a small process starts
# it, instead of this one, which holds the whole swarm.
LAUNCHER = """
import os, sys
_, status, usage = os.wait4(os.posix_spawnp(sys.argv[2], sys.argv[2:], os.environ), 0)
with open(sys.argv[1], "w") as file:
    print(os.waitstatus_to_exitcode(status), usage.ru_utime + usage.ru_stime, usage.ru_maxrss, file=file)
"""


def git(*words: str) -> None:
    """Runs Git in the current directory, without starting any background work."""
    settings = ["user.name=test", "user.email=test@example.org", "gc.auto=0", "maintenance.auto=false"]
    subprocess.run(["git", *(word for it in settings for word in ("-c", it)), *words], check=True)


def commit(subject: str) -> None:
    """Commits all files."""
    git("add", "--all")
    git("commit", "--quiet", "--message", subject)


def edit(names: list[str], old: str, new: str) -> None:
    """Replaces a text in the files of these stacks. `<name>` in the new text stands for the name of the stack."""
    for name in names:
        path = Path(name, "stack.yml")
        text = path.read_text()
        if old not in text:
            sys.exit(f"{path} does not contain {old!r}")
        path.write_text(text.replace(old, new.replace("<name>", name)))


class Swarm(Engine):
    """A mock Engine with any number of nodes."""

    def __init__(self, hostnames: list[str]) -> None:
        super().__init__()
        self.nodes.clear()
        for name in hostnames:
            self._add_node(name)
        self._add_network({"Name": "proxy"})
        self.networks[-1]["IPAM"]["Config"] = [{"Subnet": PROXY_SUBNET, "Gateway": "10.200.0.1"}]


class Repository:
    """A Git repository in the current directory, with a history of releases, and a swarm that runs its last commit."""

    def __init__(self, program: str, size: int) -> None:
        self.names = [f"app{at:03}" for at in range(size)]
        self.nodes = [f"node{at:03}" for at in range(max(3, size // 2))]
        self.versions = dict.fromkeys(self.names, "1.0.0")
        self._write_history()
        self.swarm = Swarm(self.nodes)
        self._deploy(program)

    def reset(self) -> None:
        """Undoes all that a scenario or a command has changed."""
        git("reset", "--quiet", "--hard", "deployed")
        git("clean", "--quiet", "--force", "-d", "-x")
        shutil.rmtree(".git/refs/remotes", ignore_errors=True)
        self.swarm.secrets[:] = [it for it in self.swarm.secrets if not it["Spec"]["Name"].startswith("key")]
        self.scale(2)

    def scale(self, replicas: int) -> None:
        """Scales the first service in the swarm."""
        self.swarm.service("app000_web")["Spec"]["Mode"]["Replicated"]["Replicas"] = replicas

    def _fill(self, template: str, at: int) -> str:
        """Fills in the name, the version and the database's node of a stack."""
        name, node = self.names[at], self.nodes[at % len(self.nodes)]
        return template.replace("<name>", name).replace("<version>", self.versions[name]).replace("<node>", node)

    def _write_history(self) -> None:
        """Commits all stacks, and then releases of one stack at a time."""
        for at, name in enumerate(self.names):
            put(f"{name}/stack.yml", self._fill(STACK, at))
            put(f"{name}/settings.ini", "[server]\nworkers = 4\n")
        put("production.env", "DOMAIN=example.org\nLOG_LEVEL=warning\n")
        put("deploy.sh", f"{SCRIPT_START}for name in app*; do\n    {DEPLOY}\ndone\n")
        nodes = "".join(f"  {name}: {{role: {'worker' if at else 'manager'}, cpus: 4, memory: 8GiB, address: 192.0.2.{at + 1}}}\n"
                        for at, name in enumerate(self.nodes))
        put("nodes.yml", f"nodes:\n{nodes}networks:\n  proxy: {{driver: overlay, subnet: {PROXY_SUBNET}}}\n")
        git("init", "--quiet", "--initial-branch", "main")
        commit("Add the stacks")

        for release in range(1, RELEASES + 1):
            at = release % len(self.names)
            self.versions[self.names[at]] = f"1.{release}.0"
            put(f"{self.names[at]}/stack.yml", self._fill(STACK, at))
            commit(f"Release {release}")
        git("tag", "deployed")

    def _deploy(self, program: str) -> None:
        """Fills the swarm. The specs of all stacks are derived from those of the first, so the program runs only once."""
        specs = subprocess.check_output([program, "specs", "--stack", "app000", "--show-secrets"], text=True)
        template = specs.replace("SMTP_HOST=app000", "SMTP_HOST=<first>").replace("app000", "<name>")
        template = template.replace("node000", "<node>").replace(f":{self.versions['app000']}", ":<version>")
        for at in range(len(self.names)):
            stack: Json = json.loads(self._fill(template, at).replace("<first>", "app000"))
            self.swarm.hold(stack)
            # The mock ignores constraints, so `diff` would warn that the database moves away from its data.
            database = self.swarm.service(f"{self.names[at]}_db")["ID"]
            task = next(it for it in reversed(self.swarm.tasks) if it["ServiceID"] == database)
            task["NodeID"] = self.swarm.node(self._fill("<node>", at))["ID"]


# Scenarios. Each starts from the deployed commit.


def one_release(repository: Repository) -> None:
    """The first stack gets a new version."""
    edit(["app000"], f":{repository.versions['app000']}", ":2.0.0")


def all_edited(repository: Repository) -> None:
    """One service of each stack gets another command."""
    edit(repository.names, "--queue, default", "--queue, urgent")


def all_commented(repository: Repository) -> None:
    """Each stack file changes, but none of the specs."""
    edit(repository.names, "services:", "# The services of <name>\nservices:")


def fixable(repository: Repository) -> None:
    """Each stack has a misspelled key, which `--fix` can correct."""
    edit(repository.names, "    healthcheck:", "    healthchek:")


def compose_project(repository: Repository) -> None:
    """The directory `project` has a Compose project with the services of all stacks."""
    services = "".join(COMPOSE_SERVICES.removeprefix("\n").replace("<name>", it) for it in repository.names)
    volumes = "".join(f"  {it}-data: {{}}\n" for it in repository.names)
    put("project/compose.yml", f"services:\n{services}volumes:\n{volumes}secrets:\n  db: {{external: true}}\n")
    put("project/.env", "DOMAIN=example.org\n")


def same_port(repository: Repository) -> None:
    """All stacks publish the same port, as in a collection of templates."""
    edit(repository.names, "    healthcheck:", '    ports: ["8080:8000"]\n    healthcheck:')
    commit("Publish a port")
    one_release(repository)


def updater(repository: Repository) -> None:
    """The stacks are deployed manually, and a script raises the versions in all files."""
    git("rm", "--quiet", "deploy.sh", "nodes.yml")
    put("update.sh", 'for file in */stack.yml; do sed -i "s|:$1|:$2|" "$file"; done\n')
    commit("Update the versions with a script")
    one_release(repository)


def renderer(repository: Repository) -> None:
    """An unknown program gets each stack file with its settings, and those of the first stack have changed too."""
    for name in repository.names:
        put(f"{name}/sizes.txt", "small\n")
    put("deploy.sh", f"{SCRIPT_START}for name in app*; do\n    mold $name/sizes.txt $name/stack.yml\n    {DEPLOY}\ndone\n")
    commit("Render the stacks")
    put("app000/sizes.txt", "large\n")
    one_release(repository)


def shared_passwords(repository: Repository) -> None:
    """All stacks are edited, and load one env file that has a password for each."""
    with open("production.env", "a") as file:
        file.writelines(f"{it}_PASSWORD=Harbor17x{it}\n" for it in repository.names)
    edit(repository.names, "      SMTP_HOST:", "      SMTP_PASSWORD: ${<name>_PASSWORD}\n      SMTP_HOST:")
    commit("Log in to the mail server")
    all_edited(repository)


def scaled_manually(repository: Repository) -> None:
    """A service was scaled in the swarm, so `diff` searches the history, whose last 30 commits touch no stack."""
    for number in range(30):
        put("src/version.txt", f"{number}\n")
        commit("Change the application")
    repository.scale(5)


def major_upgrade(repository: Repository) -> None:
    """All databases get a new major version, after 20 commits that touch all of them."""
    for minor in range(2, 22):
        edit(repository.names, f"postgres:17.{minor}\n", f"postgres:17.{minor + 1}\n")
        commit("Update PostgreSQL")
    edit(repository.names, "postgres:17.22", "postgres:18.1")


def unrelated_files(repository: Repository) -> None:
    """The repository also has much application code, and the first stack is edited after 30 commits that touch it."""
    for number in range(UNRELATED_FILES_PER_STACK * len(repository.names)):
        put(f"packages/p{number // 100}/file{number}.ts", "// code\n")
    commit("Add the application")
    for number in range(30):
        with open("app000/stack.yml", "a") as file:
            file.write(f"# Review {number}\n")
        git("commit", "--quiet", "--message", "Review the stack", "app000/stack.yml")
    one_release(repository)


def scaled_among_unrelated_files(repository: Repository) -> None:
    """No commit explains the replicas of a service, so `diff` tries all 30."""
    unrelated_files(repository)
    repository.scale(5)


def tag_from_shell(repository: Repository) -> None:
    """Each stack takes the version of its cache from the shell."""
    os.environ["CACHE_VERSION"] = "7.4"
    edit(repository.names, "redis:7.4", "redis:${CACHE_VERSION}")
    commit("Let the shell choose the version of Redis")


def environments(repository: Repository) -> None:
    """A script deploys all stacks to several swarms, each with its own variables and inventory."""
    arms = ""
    for name in ENVIRONMENTS:
        put(f"{name}.env", f"DOMAIN={name}.example.org\nLOG_LEVEL=warning\n")
        shutil.copy("nodes.yml", f"nodes.{name}.yml")
        deploy = DEPLOY.replace("docker", f"docker --context {name}")
        arms += f"  {name}) set -a; . ./{name}.env; for name in app*; do {deploy}; done ;;\n"
    put("deploy.sh", f'#!/bin/bash\ncase "$1" in\n{arms}esac\n')
    git("rm", "--quiet", "nodes.yml")
    commit("Deploy to several environments")
    one_release(repository)


def open_branches(repository: Repository) -> None:
    """Each of many unmerged branches gives a stack another secret, which the swarm already has."""
    for number in range(BRANCHES):
        name = repository.names[number % len(repository.names)]
        edit([name], f"name: {name}_db", f"name: key{number}")
        commit("Rotate the password")
        repository.swarm.add_secret(f"key{number}")
        git("update-ref", f"refs/remotes/origin/rotate{number}", "HEAD")
        git("reset", "--quiet", "--hard", "deployed")


@dataclass(frozen=True)
class Row:
    """A command to measure.

    Its output must match the regular expression `prints`, in which `<stacks>`, `<tasks>` and `<nodes>`
    stand for their numbers, `<deploys>` for the stacks of all environments, and `<last>` for the name of the last stack.
    """

    title: str
    words: str
    prints: str
    scenario: Callable[[Repository], None] = one_release
    exit_codes: tuple[int, ...] = (0,)

    def pattern(self, repository: Repository) -> str:
        """Returns `prints` for this repository."""
        size, pattern = len(repository.names), self.prints.replace("<last>", repository.names[-1])
        numbers = {"stacks": size, "deploys": len(ENVIRONMENTS) * size, "tasks": 6 * size, "nodes": len(repository.nodes)}
        for name, number in numbers.items():
            pattern = pattern.replace(f"<{name}>", rf"\b{number:,}\b".replace(",", ",?"))
        return pattern


HOOK = "check --new --changed app000/stack.yml"
LIVE = "diff --live --images=false"
ALL_CHECKED = r"in (\d+ of )?(<stacks> stacks|app000)"
NOTHING_NEW = "no new problems"
TWO_RESTARTS = r"\b2 services (will|would) restart"
ALL_RESTART = "<stacks> services? will restart"

ROWS = [
    Row("`check`", "check", ALL_CHECKED),
    Row("The Git hook", HOOK, NOTHING_NEW),
    Row("`diff HEAD`", "diff HEAD", TWO_RESTARTS),
    Row("`diff --last 10`", "diff --last 10", r"Release 12\b.*2 services will restart.*Release 3\b"),
    Row("`diff --live`", LIVE, TWO_RESTARTS),
    Row("`diff --live --script`, for one stack", f"{LIVE} --script release.sh --env-file production.env app000", r"run `sh release\.sh`"),
    Row("`diff HEAD --was`, all stacks use the variable", "diff HEAD --was CACHE_VERSION=7.2", ALL_RESTART, tag_from_shell),
    Row("`check`, three environments", "check", "in <deploys> stacks", environments),
    Row("The Git hook, three environments", HOOK, NOTHING_NEW, environments),
    Row("`diff HEAD`, three environments", "diff HEAD", r"\b6 services will restart", environments),
    Row("`unused`, 100 open branches", "unused", r"origin/rotate\d", open_branches),
    Row("`plan`", "plan", "all <tasks> tasks can run"),
    Row("`plan --format html`", "plan --format html", "<html.*<last>"),
    Row("`plan --maintenance`", "plan --maintenance", r"<nodes>\. node000 \(manager\)"),
    Row("`ports`", "ports", "2377"),
    Row("`check --fix --unsafe-fixes`", "check --fix --unsafe-fixes", "fixed <stacks> problem", fixable),
    Row("`convert`", "convert project/compose.yml", r"Wrote stack\.yml with \d", compose_project, (0, 1)),
    Row("`export`", "export --output exported", "wrote exported/<last>"),
    Row("`snapshot`", "snapshot", '"<last>_web"'),
    # These scenarios would take quadratic time if each stack were compared with all others, or searched for separately.
    Row("`check`, all stacks publish one port", "check", ALL_CHECKED, same_port, (0, 1)),
    Row("`diff HEAD`, all stacks publish one port", "diff HEAD", TWO_RESTARTS, same_port, (0, 1)),
    Row("`check`, one script edits all stacks", "check", ALL_CHECKED, updater),
    Row("`diff HEAD`, one script edits all stacks", "diff HEAD", TWO_RESTARTS, updater),
    Row("`diff HEAD`, an unknown program reads all stacks", "diff HEAD", TWO_RESTARTS, renderer),
    Row("`diff HEAD`, all stacks changed", "diff HEAD", ALL_RESTART, all_edited),
    Row("`diff HEAD`, all stacks got a comment", "diff HEAD", "no changes", all_commented),
    Row("`diff HEAD`, all stacks changed and share a file of passwords", "diff HEAD", ALL_RESTART, shared_passwords),
    Row("`diff` of one stack that was scaled in the swarm", f"{LIVE} app000", "scale-overwritten", scaled_manually, (0, 1)),
    Row("The Git hook, all stacks get a new error", "check --new --changed", "image-major-jump", major_upgrade, (1,)),
    # Files that no stack uses must not be listed again for each commit. Each row follows the one to compare it with.
    Row("`check`, 1,000 unrelated files per stack", "check", ALL_CHECKED, unrelated_files),
    Row("The Git hook, 1,000 unrelated files per stack", HOOK, NOTHING_NEW, unrelated_files),
    Row("`diff` of one running stack, 1,000 unrelated files per stack", f"{LIVE} app000", TWO_RESTARTS, unrelated_files),
    Row("`diff` of one scaled stack, 1,000 unrelated files per stack", f"{LIVE} app000", "scale from 5 to 2",
        scaled_among_unrelated_files, (0, 1)),
]


@dataclass(frozen=True, order=True)
class Cost:
    """What one run took."""

    seconds: float
    mebibytes: float

    def __str__(self) -> str:
        return f"{self.seconds:.2f} s, {self.mebibytes:,.0f} MiB"


def measure(command: list[str], row: Row, repository: Repository) -> Cost:
    """Runs the command of a row once, and ends the benchmark if it does not do what the row expects."""
    repository.reset()
    row.scenario(repository)
    result = Path.home() / "usage"
    done = subprocess.run([sys.executable, "-I", "-S", "-c", LAUNCHER, str(result), *command, *row.words.split()],
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    if done.returncode:
        sys.exit(f"{done.stdout}cannot run {command[0]}")

    code, seconds, peak = result.read_text().split()
    pattern = row.pattern(repository)
    if int(code) not in row.exit_codes or not re.search(pattern, " ".join(done.stdout.split()), re.IGNORECASE):
        sys.exit(f"{done.stdout[-3000:]}\n{row.title}, at size {len(repository.names)}: expected an exit code in "
                 f"{list(row.exit_codes)} and output that matches /{pattern}/, but got exit code {code} and the output above")
    return Cost(float(seconds), int(peak) / (2**20 if sys.platform == "darwin" else 2**10))


def measure_size(program: str, wrapper: list[str], size: int, rows: list[Row], runs: int) -> list[Cost]:
    """Returns the cost of the fastest run of each row, in a new repository and home directory."""
    costs = []
    with tempfile.TemporaryDirectory() as home:
        os.environ |= {"HOME": home, "GIT_CONFIG_NOSYSTEM": "1"}
        os.mkdir(f"{home}/repository")
        os.chdir(f"{home}/repository")
        repository = Repository(program, size)
        for row in rows:
            costs.append(min(measure([*wrapper, program], row, repository) for _ in range(runs)))
            print(f"{size:5}  {row.title}: {costs[-1]}", file=sys.stderr)
        os.chdir("/")
    return costs


def print_table(rows: list[Row], costs: dict[int, list[Cost]]) -> None:
    """Prints a column for each size, and the factor by which the CPU time grows between the last two."""
    sizes = list(costs)
    headings = ["Command", *(f"{it:,} stack{'' if it == 1 else 's'}" for it in sizes)]
    lines = [[row.title, *(str(costs[it][at]) for it in sizes)] for at, row in enumerate(rows)]
    if len(sizes) > 1:
        headings.append(f"Time from {sizes[-2]:,} to {sizes[-1]:,}")
        for line, small, large in zip(lines, costs[sizes[-2]], costs[sizes[-1]]):
            line.append(f"× {large.seconds / small.seconds:.1f}")
    print(f"| {' | '.join(headings)} |\n{'|---' * len(headings)}|")
    for line in lines:
        print(f"| {' | '.join(line)} |")


def positive(text: str) -> int:
    """Parses a number of stacks or runs."""
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text!r} is not a positive number")
    return int(text)


def sizes(text: str) -> list[int]:
    """Parses the value of `--sizes`."""
    numbers = sorted({positive(it) for it in text.split(",")})
    if numbers[-1] > 250:
        raise argparse.ArgumentTypeError("the mock Engine has subnets for at most 250 stacks")
    return numbers


def main() -> None:
    """Measures the selected rows at each size."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath, metavar="PROGRAM", help="the swarm-plan executable")
    parser.add_argument("--sizes", type=sizes, default="1,20,200", help="numbers of stacks (default: %(default)s)")
    parser.add_argument("--only", default="", metavar="WORD",
                        help="measure the row with this title, or else all rows whose titles contain it; omit the backticks")
    parser.add_argument("--runs", type=positive, default=3, metavar="N", help="report the fastest of N runs (default: 3)")
    parser.add_argument("--wrap", type=shlex.split, default=[], metavar="COMMAND",
                        help="start each measured run with this command, such as a profiler")
    options = parser.parse_args()

    titles = {it.title.replace("`", ""): it for it in ROWS}
    rows = [titles[options.only]] if options.only in titles else [row for it, row in titles.items() if options.only in it]
    if not rows:
        parser.error(f"no title contains {options.only!r}; the titles are:\n" + "\n".join(titles))

    # The caller's variables could name another repository or swarm, or fill in the variables of a stack.
    for name in set(os.environ) - {"PATH", "TMPDIR", "SOURCE_DATE_EPOCH"}:
        del os.environ[name]
    print_table(rows, {it: measure_size(options.program, options.wrap, it, rows, options.runs) for it in options.sizes})


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""Asks a real Traefik (2.3 or newer) what it makes of stack files, and prints its verdict as JSON.

    micromamba create -y -p /opt/traefik -c conda-forge traefik=3.7.1
    unshare -rn ./oracle.py /opt/traefik/bin/traefik edge=proxy.yml shop=shop.yml

As a library: `with Oracle(binary) as oracle: oracle.judge({"shop": load(path)}, root)`. One process
serves all stacks in a row that give Traefik the same options and files.
Traefik runs in an empty root directory, with copies of the files that the stack mounts from below the
working directory, and reads a mock Engine on which every service has one running task. The network
namespace must have only loopback. `traefik healthcheck` first decodes the options as they are written,
which starts nothing. The real run has no version check, statistics, plugins, telemetry or remote providers.
Not judged: whether Traefik reaches Docker or shares a network with a task, plugins, and certificates.
Needs Python 3.11, PyYAML, `ip`, `unshare`, `openssl` and the `docker` client, but no Engine.
"""

import json
import re
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import tomllib
from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import yaml

Json = dict[str, Any]
API_PORT = 29999  # fixed, like the ports of the stack: one Oracle at a time in a namespace
DEFAULT_FILES = [f"{at}/traefik.{end}" for at in ("/etc/traefik", "") for end in ("toml", "yaml", "yml")]
# Options that would make Traefik call other programs, or write its log elsewhere.
LEFT_OUT = re.compile(r"(global|log|accesslog|tracing|pilot|hub|spiffe|experimental\.(local)?plugins|metrics\.(?!prometheus)\w+"
                      r"|providers\.(?!docker|swarm|file)\w+|providers\.\w+\.(tls|httpclienttimeout))(\.|$)")


@dataclass
class Verdict:
    refusal: str | None = None  # why Traefik does not start
    unhealthy: str | None = None  # why the service's `traefik healthcheck` cannot pass
    source: str = ""  # where it takes its options from: "file", "flags" or "environment"
    objects: Json = field(default_factory=dict)  # /api/rawdata, with keys such as "routers/web@swarm"
    errors: dict[str, list[str]] = field(default_factory=dict)  # of those objects
    dropped: dict[str, str] = field(default_factory=dict)  # swarm services whose labels it refuses
    log: list[str] = field(default_factory=list)  # the other errors and warnings
    absent: list[str] = field(default_factory=list)  # mount targets whose content is not known


def load(path: Path, variables: dict[str, str] | None = None) -> Json:
    """Returns a stack file as Docker reads it. Raises CalledProcessError if Docker refuses it."""
    command = [shutil.which("docker") or "docker", "stack", "config", "-c", str(path)]
    return dict(yaml.safe_load(subprocess.check_output(command, env={**(variables or {}), "DOCKER_HOST": "unix:///nonexistent"})))


def is_traefik(service: Json) -> bool:
    return bool(re.search(r"(^|/)traefik(:[^/]*)?(@|$)", service.get("image", "")))


def engine_answers(stacks: dict[str, Json]) -> Json:
    """Maps the paths of the Engine's API to their answers. Tasks have loopback addresses."""
    answers: Json = {"/version": {"ApiVersion": "1.47"}, "/services": [], "/containers/json": []}
    networks: dict[str, int] = {}
    services: list[Any] = [(name, stack, *it) for name, stack in stacks.items() for it in stack["services"].items()]
    for number, (namespace, stack, key, service) in enumerate(services, 1):
        name, identity, deploy, addresses = f"{namespace}_{key}", f"id{number}", service.get("deploy", {}), {}
        for own in service.get("networks") or ["default"]:
            network = (stack.get("networks", {}).get(own) or {}).get("name", f"{namespace}_{own}")
            addresses[network] = f"127.{networks.setdefault(network, len(networks) + 1)}.{number // 256}.{number % 256}"
        labels = {**deploy.get("labels", {}), "com.docker.stack.namespace": namespace}
        spec = {"Name": name, "Labels": labels, "EndpointSpec": {"Mode": deploy.get("endpoint_mode", "vip")}}
        virtual = [{"NetworkID": it, "Addr": f"{ip}/16"} for it, ip in addresses.items()]
        attached = [{"Network": {"ID": it}, "Addresses": [f"{ip}/16"]} for it, ip in addresses.items()]
        answers["/services"].append({"ID": identity, "Spec": spec, "Endpoint": {"VirtualIPs": virtual}})
        answers[f"/tasks/{identity}"] = [{"ID": identity, "Status": {"State": "running"}, "NetworksAttachments": attached}]
        for slot in range(1, deploy.get("replicas", 1) + 1):
            container = f"{slot}-{identity}"
            answers["/containers/json"].append({"Id": container})
            answers[f"/containers/{container}/json"] = {
                "Id": container, "Name": f"/{name}.{slot}", "State": {"Running": True, "Status": "running"}, "Config": {"Labels": service.get("labels", {})},
                "NetworkSettings": {"Ports": {"80/tcp": None}, "Networks": {it: {"IPAddress": ip} for it, ip in addresses.items()}},
            }
    return {**answers, "/networks": [{"Id": it, "Name": it} for it in networks]}


class Engine(ThreadingHTTPServer):
    """The mock Engine. Its `/oracle` gives Traefik a numbered router, which shows that a change is applied."""
    answers: Json = {}
    gates: dict[str, threading.Semaphore] = {}  # polls wait here, so that an idle Traefik costs nothing
    polls = generation = 0

    def handle_error(self, *_: Any) -> None:
        """Traefik is stopped in the middle of its requests."""


class Handler(BaseHTTPRequestHandler):
    server: Engine
    protocol_version, wbufsize = "HTTP/1.1", -1

    def do_GET(self) -> None:
        path, _, query = re.sub(r"^/v[\d.]+/", "/", self.path).partition("?")
        if path == "/events":
            return  # stays open and silent
        self.server.polls += path == "/services"
        if gate := self.server.gates.get(path):
            gate.acquire(timeout=600)
        answer = self.server.answers.get(path, {})
        if path == "/tasks":
            answer = self.server.answers.get("/tasks/" + re.findall(r"id\d+", query)[0], [])
        elif path == "/oracle":  # with TLS and a host, so that a TCP router for everything cannot hide it
            router = {"rule": "Host(`oracle`)", "tls": {"options": "own"}, "entryPoints": ["oracle"], "service": "api@internal", "priority": 10**15}
            answer = {"tls": {**answer, "options": {"own": {}}}, "http": {"routers": {f"oracle{self.server.generation}": router}}}
        body = b"" if self.command == "HEAD" else json.dumps(answer).encode()
        self.wfile.write(b"HTTP/1.1 200 OK\r\nApi-Version: 1.47\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

    do_HEAD = do_GET


def mounted(stack: Json, proxy: Json, root: Path) -> dict[str, bytes | None]:
    """Maps the paths in Traefik's container to their content, or to None if that is not below `root`."""
    mounts: list[Any] = [(it["target"], it.get("source") if it["type"] == "bind" else None) for it in proxy.get("volumes", [])]
    for kind, home in (("configs", "/"), ("secrets", "/run/secrets")):
        for it in proxy.get(kind, []):
            mounts.append((Path(home, it.get("target", it["source"])), stack.get(kind, {}).get(it["source"], {}).get("file")))
    files: dict[str, bytes | None] = {}
    for target, source in mounts:
        paths = [Path(source), *Path(source).rglob("*")] if source and Path(source).resolve().is_relative_to(root) else []
        found: Json = {str(target / it.relative_to(source)): it.read_bytes() for it in paths if it.is_file() and not it.is_symlink()}
        files.update(found or {str(Path(target)): None})
    return {path: content for path, content in files.items() if ".." not in path}


def flatten(value: Any, name: str = "") -> list[tuple[str, str]]:
    """Writes the content of a traefik.yml as flags."""
    if isinstance(value, dict) and value:
        return [pair for key, it in value.items() for pair in flatten(it, f"{name}.{key}".lstrip("."))]
    if isinstance(value, list) and any(isinstance(it, dict) for it in value):
        return [pair for at, it in enumerate(value) for pair in flatten(it, f"{name}[{at}]")]
    if value is None:
        return []
    if value == {}:
        return [(name, "true")] if re.search(r"(?i)(^api|ping|docker|swarm|tls|challenge|prometheus|http3)$", name) else []
    return [(name, ",".join(map(str, value)) if isinstance(value, list) else str(value))] if value != [] else []


class Oracle:
    def __init__(self, binary: Path) -> None:
        if [name for _, name in socket.if_nameindex()] != ["lo"]:
            raise SystemExit("run this in a network namespace with only loopback: unshare -rn")
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        self.home = Path(tempfile.mkdtemp(prefix="traefik-oracle-"))
        shutil.copy(binary, self.home / "program")
        self.root, self.engine = self.home / "root", Engine(("127.0.0.1", 0), Handler)
        self.command = [shutil.which("unshare") or "unshare", f"--root={self.root}", "/program"]
        self.process: subprocess.Popen[bytes] | None = None
        self.setup: object = None
        self.sections = set(re.findall(r"(?m)^\s+--(\w+)", subprocess.check_output([binary, "--help"], text=True)))
        self.pem = subprocess.getoutput("openssl req -x509 -newkey ed25519 -nodes -keyout - -subj /CN=oracle 2>/dev/null")
        threading.Thread(target=self.engine.serve_forever, daemon=True).start()

    def __enter__(self) -> "Oracle":
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self.engine.shutdown()
        shutil.rmtree(self.home)

    def stop(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
        self.process = self.setup = None

    def options(self, words: list[str], variables: Json, file: str | None) -> tuple[str, list[tuple[str, str]]]:
        """Returns the one source that Traefik reads, and its options. Flags end at the first other word."""
        if file:
            parse: Any = tomllib.loads if file.endswith(".toml") else yaml.safe_load
            source, pairs = "file", flatten(parse((self.root / file.lstrip("/")).read_text()))
        elif words:
            source, pairs, rest = "flags", [], list(words)
            while rest and rest[0].startswith("-") and rest[0].strip("-"):
                name, sign, value = rest.pop(0).lstrip("-").partition("=")
                takes_next = not sign and rest and not rest[0].startswith("-") and rest[0] not in ("true", "false")
                pairs.append((name, value if sign else rest.pop(0) if takes_next else "true"))
        else:
            source = "environment"
            pairs = [(re.sub(r"_(\d+)_", r"[\1]_", key[8:]).lower().replace("_", "."), it) for key, it in variables.items()]
        return source, [it for it in pairs if it[0].split(".")[0].lower() in self.sections - {"configfile"}]

    def start(self, words: list[str], variables: Json, files: dict[str, bytes | None], test: list[str]) -> str | None:
        """Starts Traefik, or returns why it cannot decode its options."""
        shutil.rmtree(self.root, ignore_errors=True)
        loaders = {str(it): it.read_bytes() for it in Path("/").glob("lib*/ld-linux*")}
        for path, content in {**files, **loaders}.items():
            if content is not None:
                (copy := self.root / path.lstrip("/")).parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(content)
                copy.chmod(0o700)
        (self.root / "program").hardlink_to(self.home / "program")
        named = [str(Path("/", it)) for it in re.findall(r"--config[fF]ile[= ](\S+)", " ".join(words))]
        file = next((it for it in named + DEFAULT_FILES if files.get(it) is not None), None)
        written = [it for it in words if file or not it.lower().startswith("--configfile=")]
        trial = subprocess.run([*self.command, "healthcheck", *written], env=variables, capture_output=True, text=True)
        if refusal := re.search(r"command healthcheck error: (.*)|(panic: .*)", trial.stdout + trial.stderr):
            return re.sub(r'","time".*|"?\x1b.*', "", refusal[1] or refusal[2])
        self.unhealthy = None
        if test[:3] == ["CMD", "traefik", "healthcheck"]:
            trial = subprocess.run([*self.command, *test[2:]], env=variables, capture_output=True, text=True)
            self.unhealthy = next((it for it in trial.stdout.splitlines() if "please enable" in it), None)
        self.source, pairs = self.options(words, variables, file)
        for path in DEFAULT_FILES:
            (self.root / path.lstrip("/")).unlink(missing_ok=True)
        text, mock = "".join(f"\n{name}={it}" for name, it in pairs).lower(), f"127.0.0.1:{self.engine.server_port}"
        own = {"global.checknewversion": "false", "global.sendanonymoususage": "false", "log.level": "WARN", "log.format": "json",
               "api": "true", "entrypoints.oracle.address": f"127.0.0.1:{API_PORT}", "providers.providersthrottleduration": "1ms",
               "providers.http.endpoint": f"http://{mock}/oracle", "providers.http.pollinterval": "5ms", "providers.http.polltimeout": "1h"}
        enabled = [it for it in ("providers.docker", "providers.swarm", "api") if f"\n{it}" in text and f"\n{it}=false" not in text]
        own |= {f"{it}.{key}": value for it in enabled if it != "api" for key, value in (("endpoint", f"tcp://{mock}"), ("watch", "true"))}
        own |= {"providers.swarm.refreshseconds": "5ms"} if "providers.swarm" in enabled else {}
        own |= {"providers.docker.swarmmoderefreshseconds": "5ms"} if "providers.docker" in enabled and "swarmmode=true" in text else {}
        own |= {} if "\nentrypoints." in text else {"entrypoints.http.address": ":80"}
        for acme in {it[0] for name, _ in pairs if (it := re.match(r"(?i)certificatesresolvers\.[^.]+\.acme", name))}:
            own |= {f"{acme}.caserver": "https://127.0.0.1:9/", f"{acme}.storage": "/oracle-acme.json"}
        self.has_api, self.is_polling = "api" in enabled, any("refresh" in it for it in own)
        kept = [it for it in pairs if not LEFT_OUT.match(it[0].lower()) and it[0].lower() not in map(str.lower, own)]
        self.engine.polls = self.engine.generation = 0
        self.engine.gates = {it: threading.Semaphore(0) for it in ("/services", "/oracle")}
        with open(self.home / "log", "wb") as log:
            self.process = subprocess.Popen(self.command + [f"--{key}={it}" for key, it in [*kept, *own.items()]], env={}, stdout=log, stderr=log)
        return None

    def wait(self, condition: Callable[[], Any]) -> Any:
        """Returns the first true result, or None if Traefik has ended."""
        deadline = time.monotonic() + 40
        while self.process and self.process.poll() is None:
            if result := condition():
                return result
            if time.monotonic() > deadline:
                raise TimeoutError((self.home / "log").read_text()[-500:])
            time.sleep(0.03)

    def rawdata(self) -> Json | None:
        try:
            plain = socket.create_connection(("127.0.0.1", API_PORT), 10)
            with ssl._create_unverified_context().wrap_socket(plain, server_hostname="oracle") as connection:
                connection.sendall(b"GET /api/rawdata HTTP/1.0\r\nHost: oracle\r\n\r\n")
                data = json.loads(connection.makefile("rb").read().partition(b"\r\n\r\n")[2])
        except (OSError, ValueError):
            return None
        return data if f"oracle{self.engine.generation}@http" in data["routers"] else None

    def settle(self) -> Any:
        """Waits until Traefik has read the Engine from start to end, and applied what it read."""
        self.engine.generation += 1
        self.engine.gates["/services"].release()
        self.wait(lambda: self.engine.polls > self.engine.generation or not self.is_polling)
        self.engine.gates["/oracle"].release()
        return self.wait(self.rawdata)

    def judge(self, stacks: dict[str, Json], root: Path) -> Verdict:
        """Runs the first Traefik service of the stacks, which are deployed under their keys."""
        stack, proxy = next((it, own) for it in stacks.values() for own in it["services"].values() if is_traefik(own))
        words = proxy.get("entrypoint", []) + proxy.get("command", [])
        words = words[1:] if words and words[0].endswith(("traefik", "/entrypoint.sh")) else words
        variables = {key: it for key, it in proxy.get("environment", {}).items() if key.startswith("TRAEFIK_") and it is not None}
        files = mounted(stack, proxy, root.resolve())
        verdict = Verdict(absent=[path for path, content in files.items() if content is None])
        self.engine.answers = engine_answers(stacks)
        if "stores" not in str((stacks, files)):  # without a certificate, Traefik makes an RSA key at every change
            self.engine.answers["/oracle"] = {"stores": {"default": {"defaultCertificate": {"certFile": self.pem, "keyFile": self.pem}}}}
        test = proxy.get("healthcheck", {}).get("test", [])
        setup = (words, variables, files, test, [own for it in stacks.values() for own in it["services"].values() if "labels" in own])
        if is_fresh := setup != self.setup:
            self.stop()
            if refusal := self.start(words, variables, files, test):
                return Verdict(refusal, absent=verdict.absent)
        self.settle()
        offset = 0 if is_fresh else (self.home / "log").stat().st_size
        data = self.settle()
        lines = (self.home / "log").read_bytes()[offset:].decode().splitlines()
        if data is None:
            self.stop()
            return Verdict(re.sub(r'.*command \w+ error: |","time".*', "", lines[-1]), absent=verdict.absent)
        self.setup, verdict.source, verdict.unhealthy = setup, self.source, self.unhealthy
        verdict.objects = {f"{kind}/{name}": it for kind in data for name, it in data[kind].items() if not name.endswith("@http")}
        verdict.errors = {name: it["error"] for name, it in verdict.objects.items() if it.get("error")}
        if not self.has_api:  # Traefik's own words, had the oracle not enabled the API for itself
            verdict.errors |= {name: ["api is not enabled"] for name, it in verdict.objects.items() if it.get("service") == "api@internal"}
        names = {it["ID"]: it["Spec"]["Name"] for it in self.engine.answers["/services"]}
        for entry in (json.loads(it) for it in lines if it.startswith("{") and it.endswith("}")):
            message = ": ".join(str(entry[it]) for it in ("routerName", "serviceName", "middlewareName", "message", "msg", "error") if it in entry)
            if entry["level"] == "error" and "container" in entry and "routerName" not in entry:
                verdict.dropped[names[entry["container"].rpartition("-")[2]]] = message
            elif "entryPointName" not in entry and "ACME certificate" not in message:
                verdict.log = sorted({*verdict.log, f"{entry['level']}: {message}"})
        return verdict


if __name__ == "__main__":
    loaded = {name or Path(path).stem: load(Path(path)) for name, _, path in (it.rpartition("=") for it in sys.argv[2:])}
    with Oracle(Path(sys.argv[1]) if loaded else sys.exit(__doc__)) as oracle:
        print(json.dumps(asdict(oracle.judge(loaded, Path.cwd())), indent=2))

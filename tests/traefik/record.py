#!/usr/bin/env python3
"""Records what real Traefik does with seeded mistakes and unusual valid forms.

    unshare -rn ./record.py TRAEFIK_3_7_1 TRAEFIK_2_11_2 [SEED] > recordings.jsonl

The edits are those of edits.txt, and random slips of the keyboard. Traefik gives the verdict, not the
kind of the edit. `stops`: it does not start, or is never healthy. `drops`: it refuses all labels of a service. `disables`: an object
has an error. `logs`: only the log has an error. `misroutes`: no error, but test requests get other answers, or a
TCP or UDP router is gone. `accepts`: none of these. `expect` is `fault`, `valid`, or `none` (it may get a warning).
A base has its `files`. An edit has `patches`: a file, the range of the lines that go, and the new lines.
"""

import difflib
import json
import random
import re
import shutil
import socket
import ssl
import sys
import tempfile
import threading
from collections.abc import Iterator
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import yaml
from oracle import Json, Oracle, Verdict, load

Site = dict[str, dict[str, str]]
# Traefik's options are flags, a traefik.yml or variables. With `alone`, its stack is in another repository.
# With `directory`, all its files are in one mount. With `containers`, it reads the labels of containers.
BASES = {"flags": "3.7.1", "file": "3.7.1", "environment": "3.7.1", "alone": "3.7.1", "v2": "2.11.2",
         "directory": "3.7.1", "directory-v2": "2.11.2", "containers": "3.7.1"}
SHORT = {"R": "traefik.http.routers.web", "S": "traefik.http.services.web.loadbalancer", "M": "traefik.http.middlewares.extra"}
COMMON = """\
option:providers.PROVIDER.exposedByDefault=false
option:entryPoints.web.address=:80
option:entryPoints.web.http.redirections.entryPoint.to=websecure
option:entryPoints.websecure.address=:443
option:entryPoints.mqtt.address=:1883
option:entryPoints.coap.address=:5683/udp
option:certificatesResolvers.le.acme.email=ops@example.com
option:certificatesResolvers.le.acme.storage=/acme/acme.json
option:certificatesResolvers.le.acme.httpChallenge.entryPoint=web
traefik.enable=true
R.rule=Host(`shop.example.com`)
R.entrypoints=websecure
R.tls.certresolver=le
R.middlewares=safe
S.server.port=3000
traefik.http.middlewares.safe.headers.framedeny=true
api:traefik.enable=true
api:traefik.http.routers.api.rule=Host(`shop.example.com`) && PathPrefix(`/api`)
api:traefik.http.routers.api.entrypoints=websecure
api:traefik.http.routers.api.tls=true
api:traefik.http.routers.api.middlewares=strip
api:traefik.http.middlewares.strip.stripprefix.prefixes=/api
api:traefik.http.services.api.loadbalancer.server.port=4000
broker:traefik.enable=true
broker:traefik.tcp.routers.mqtt.rule=HostSNI(`*`)
broker:traefik.tcp.routers.mqtt.entrypoints=mqtt
broker:traefik.tcp.services.mqtt.loadbalancer.server.port=1884
broker:traefik.udp.routers.coap.entrypoints=coap
broker:traefik.udp.services.coap.loadbalancer.server.port=5684""".splitlines()
OWN = {
    "v2": ["option:providers.docker.swarmMode=true"],
    "file": [
        "option:providers.file.filename=/etc/traefik/routes.yml",
        "dynamic:http.middlewares.zip.compress.minResponseBodyBytes=900",
        "dynamic:tls.options.modern.minVersion=VersionTLS13",
        "api:traefik.http.routers.api.middlewares=strip,zip@file",
    ],
}
OWN["directory"] = ["option:providers.file.directory=/etc/traefik/routes", *OWN["file"][1:]]
OWN["directory-v2"] = OWN["v2"] + OWN["directory"]
OWN["containers"] = [f"stack:{it}.level=container" for it in ("web", "api", "broker")]


def build(base: str, edit: str) -> Site:
    site: Site = {it: {} for it in ("web", "api", "broker", "proxy", "option", "dynamic", "flag", "variable", "text", "stack")}
    for step in filter(None, COMMON + OWN.get(base, []) + edit.split(" ;; ")):
        if step.startswith("M."):
            site["web"][SHORT["R"] + ".middlewares"] = "safe,extra"
        step = re.sub(r"(^-?|>)([RSM])(?=\.)", lambda it: it[1] + SHORT[it[2]], step)
        step = step.replace("PROVIDER", "docker" if base.endswith(("v2", "containers")) else "swarm")
        part, step = step.split(":", 1) if step.split(":")[0] in site else ("web", step)
        if part == "flag":
            site[part][step] = ""
        elif "=" in step:
            key, value = step.split("=", 1)
            site[part][key] = value
        elif step.startswith("-"):
            site[part] = {key: it for key, it in site[part].items() if not key.startswith(step[1:])}
        else:
            old, new = step.split(">")
            site[part] = {key.replace(old, new, 1): it for key, it in site[part].items()}
    return site


def dump(value: Json) -> str:
    return yaml.safe_dump(json.loads(json.dumps(value)), sort_keys=False, allow_unicode=True, width=200)


def nested(options: dict[str, str]) -> str:
    tree: Json = {}
    for name, value in options.items():
        *path, last = name.split(".")
        section = tree
        for word in path:
            section = section.setdefault(word, {})
        if value.startswith("yaml:"):
            section[last] = yaml.safe_load(value.removeprefix("yaml:"))
            continue
        section[last] = int(value) if value.isdigit() else {"true": True, "false": False}.get(value, value)
    return dump(tree)


def render(base: str, site: Site) -> dict[str, str]:
    def service(name: str, image: str) -> Json:
        labels = {key: it.replace("$", "$$") for key, it in site[name].items()}
        written = labels if base == "environment" else [f"{key}={it}" for key, it in labels.items()]
        own = {key.split(".")[1]: yaml.safe_load(it) for key, it in site["stack"].items() if key.startswith(f"{name}.")}
        if own.pop("level", None) == "container":
            return {"image": image, "networks": ["edge"], "labels": written} | own
        return {"image": image, "networks": ["edge"], "deploy": {"labels": written} if labels else {}} | own

    files, flags, variables = {}, list(site["flag"]), dict(site["variable"])
    proxy = service("proxy", f"traefik:v{BASES[base]}")
    proxy["deploy"]["placement"] = {"constraints": ["node.role == manager", "node.hostname == gate"]}
    proxy["volumes"] = ["/var/run/docker.sock:/var/run/docker.sock:ro", "acme:/acme"]
    proxy["ports"] = [{"target": it, "published": it, "mode": "host"} for it in (80, 443, 1883)] + ["5683:5683/udp"]
    edge: Json = {"services": {"proxy": proxy}, "networks": {"edge": {"external": True}}, "volumes": {"acme": {}}}
    if base == "file":
        files = {"config/traefik.yml": nested(site["option"]), "config/routes.yml": nested(site["dynamic"])}
        proxy["configs"] = [{"source": it, "target": f"/etc/traefik/{it}.yml"} for it in ("traefik", "routes")]
        edge["configs"] = {it: {"file": f"./config/{it}.yml"} for it in ("traefik", "routes")}
    elif base.startswith("directory"):
        files = {"config/traefik.yml": nested(site["option"]), "config/routes/common.yml": nested(site["dynamic"])}
        proxy["volumes"].append("./config:/etc/traefik:ro")
        for name, text in site["text"].items():
            path = "config/" + name.removesuffix("+")
            files[path] = (files[path] if name.endswith("+") else "") + text.replace("\\n", "\n") + "\n"
    elif base == "environment":
        variables |= {"TRAEFIK_" + key.upper().replace(".", "_"): it for key, it in site["option"].items()}
    else:
        flags = [f"--{key}={it}" for key, it in site["option"].items()] + flags
    proxy |= {key: it for key, it in (("command", flags), ("environment", variables)) if it}
    services = {it: service(it, f"example/{it}:1.4") for it in ("web", "api", "broker")}
    return {**files, "edge.yml": dump(edge), "shop.yml": dump({"services": services, "networks": edge["networks"]})}


def encoded(text: str) -> bytes:
    """JSON cannot hold a byte of Latin-1, so the files have a mark for it."""
    return text.encode().replace(b"<FC>", b"\xfc")


def slip(key: str, chance: random.Random) -> str:
    words = key.split(".")
    at = chance.choice([at for at, it in enumerate(words) if len(it) > 3])
    word, cut = words[at], chance.randrange(1, len(words[at]) - 1)
    plural = word[:-1] if word.endswith("s") else word + "s"
    swapped = word[:cut] + word[cut + 1] + word[cut] + word[cut + 2 :]
    forms = [plural, plural, swapped, word[:cut] + word[cut + 1 :], word[: cut + 1] + word[cut:]]
    words[at] = chance.choice([it for it in forms if it != word])
    return ".".join(words)


def edits(chance: random.Random) -> Iterator[tuple[str, str, str]]:
    """Yields kind, base and edit."""
    for line in Path(__file__).with_name("edits.txt").read_text().splitlines():
        if line == "[slips]":
            yield from slips(chance)
        elif head := re.match(r"\[(.*)\] (x2 )?(.*)", line):
            kind, count, bases = head[1], 2 if head[2] else 1, head[3].split()
        elif line and not line.startswith("#"):
            yield from ((kind, it, line) for it in chance.sample(bases, count))


def slips(chance: random.Random) -> Iterator[tuple[str, str, str]]:
    for kind, count, parts in (("label-misspelt", 50, ["web", "web", "api", "broker"]), ("option-misspelt", 28, ["option"])):
        for _ in range(count):
            base = chance.choice(["flags", "v2", "file", "environment" if "option" in parts else "alone"])
            part = chance.choice(parts)
            key = chance.choice(list(build(base, "")[part]))
            yield kind, base, f"{part}:{key}>{slip(key, chance)}"


class Backend(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.wfile.write(f"HTTP/1.0 200 OK\r\nX-Seen: {self.connection.getsockname()[1]}{self.path}\r\n\r\n".encode())


def ask(port: int, path: str) -> str:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    try:
        plain, connection = socket.create_connection(("127.0.0.1", port), 10), HTTPConnection("127.0.0.1", port)
        connection.sock = context.wrap_socket(plain, server_hostname="shop.example.com") if port == 443 else plain
        connection.request("GET", path, headers={"Host": "shop.example.com"})
        answer = connection.getresponse()
    except OSError:
        return "no answer"
    return " ".join(filter(None, [str(answer.status), answer.getheader("X-Seen"), answer.getheader("X-Frame-Options")]))


def behavior(verdict: Verdict) -> Json:
    """The answers to test requests: the status, the port and path that a task saw, and a middleware's header."""
    seen: Json = {f":{port}{path}": sorted({ask(port, path), ask(port, path)}) for port, path in ((80, "/"), (443, "/"), (443, "/api/x"))}
    return seen | {"TCP and UDP routers": sum("pRouters/" in it for it in verdict.objects)}


def outcome(verdict: Verdict, usual: Json) -> tuple[str, str]:
    if verdict.refusal:
        return "stops", verdict.refusal
    if verdict.unhealthy:
        return "stops", verdict.unhealthy
    logged = [it.removeprefix("error: ") for it in verdict.log if it.startswith("error") and "ACME" not in it]
    found = {
        "drops": [f"{name}: {it}" for name, it in verdict.dropped.items()] + [it for it in logged if "Skip container" in it],
        "disables": [f"{name}: {it[0]}" for name, it in verdict.errors.items()],
        "logs": logged,
        "misroutes": [f"{name}: {it}, not {usual[name]}" for name, it in behavior(verdict).items() if it != usual[name]],
    }
    return next(((name, "; ".join(it)) for name, it in found.items() if it), ("accepts", ""))


def repository(base: str, edit: str) -> dict[str, str]:
    """Returns the files that swarm-plan gets."""
    files = render(base, build(base, edit))
    if base == "alone":
        del files["edge.yml"]
    return files | {"deploy.sh": "".join(f"docker stack deploy -c {it} {it[:-4]}\n" for it in files if "/" not in it)}


def recording(kind: str, base: str, edit: str, verdict: str, message: str) -> Json:
    if not edit:
        return {"base": base, "traefik": BASES[base], "files": repository(base, "")}
    if kind.startswith("valid"):
        expect = "valid" if verdict in ("accepts", "misroutes") else "none"  # a valid form may change the routes
    else:
        expect = "none" if verdict == "accepts" else "fault"
    before, patches = repository(base, ""), []
    for name, text in repository(base, edit).items():
        lines = text.splitlines()
        steps = difflib.SequenceMatcher(None, before.get(name, "").splitlines(), lines).get_opcodes()
        patches += [[name, start, end, lines[first:last]] for step, start, end, first, last in steps if step != "equal"]
    return {"kind": kind, "base": base, "edit": edit, "expect": expect, "verdict": verdict, "message": message, "patches": patches}


def record(three: str, two: str, plan: list[tuple[str, str, str]]) -> Iterator[Json]:
    """Runs the edits of a plan, each base before its edits."""
    plan = sorted(plan, key=lambda it: bool(re.search("option:|flag:|variable:|dynamic:", it[2])))  # fewer restarts
    for port in (3000, 4000):
        threading.Thread(target=ThreadingHTTPServer(("", port), Backend).serve_forever, daemon=True).start()
    for base in BASES:
        with Oracle(Path(two if base.endswith("v2") else three)) as oracle, tempfile.TemporaryDirectory() as directory:
            root = Path(directory)
            usual: Json = {}
            for kind, _, edit in [("base", base, ""), *(it for it in plan if it[1] == base)]:
                shutil.rmtree(root / "config", ignore_errors=True)
                for name, text in render(base, build(base, edit)).items():
                    (root / name).parent.mkdir(parents=True, exist_ok=True)
                    (root / name).write_bytes(encoded(text))
                seen = oracle.judge({it: load(root / f"{it}.yml") for it in ("edge", "shop")}, root)
                usual = usual or behavior(seen)
                yield recording(kind, base, edit, *outcome(seen, usual))


def main(three: str, two: str, seed: str = "7") -> None:
    for it in record(three, two, list(dict.fromkeys(edits(random.Random(int(seed)))))):
        print(json.dumps(it, ensure_ascii=False), flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:]) if len(sys.argv) > 2 else sys.exit(__doc__)

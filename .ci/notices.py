"""Collects the license texts and copyright notices of the libraries that are linked into the program."""
import json
import pathlib
import re
import subprocess

ROOT = pathlib.Path(__file__).resolve().parent.parent
NOTICE = re.compile(r"(licen[cs]e|copying|copyright|notice)(?!.*\.(rs|py|toml)$)", re.IGNORECASE)
NOT_LINKED = {"tests", "test", "benches", "examples", "docs", "doc"}


def cargo(*words):
    return subprocess.run(["cargo", *words, "--locked"], cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout.decode()


def libraries(target):
    """Returns Cargo's metadata of each third-party crate in the program for this target triple."""
    tree = cargo("tree", "--package", "swarm-plan", "--target", target, "--edges", "normal,no-proc-macro", "--prefix", "none")
    linked = {tuple(line.split()[:2]) for line in tree.splitlines()}
    packages = json.loads(cargo("metadata", "--format-version", "1", "--filter-platform", target))["packages"]
    found = [it for it in packages if it["source"] and (it["name"], f"v{it['version']}") in linked]
    return sorted(found, key=lambda it: (it["name"], it["version"]))


def texts(library):
    """Returns the notices of a crate, including those of the code that it bundles."""
    folder = pathlib.Path(library["manifest_path"]).parent
    paths = [it for it in sorted(folder.rglob("*")) if NOTICE.match(it.name) and it.is_file()]
    paths = [it for it in paths if NOT_LINKED.isdisjoint(it.relative_to(folder).parts)]
    found = [it.read_text(encoding="utf-8", errors="replace").strip() for it in paths]
    # Some crates name a standard license, and do not include its text.
    holder = ", ".join(library["authors"]) or f"the authors of {library['name']}"
    return found or [standard(library["name"], library["license"] or "", holder)]


def standard(name, license, holder):
    """Returns the text of a license that needs only the name of its holder. Exits for any other."""
    choices = re.split(r" OR |/", license)
    if "MIT" in choices:
        text = (ROOT / "LICENSE-MIT").read_text(encoding="utf-8")
        return f"Copyright (c) {holder}\n\n{text[text.index('Permission is hereby'):].strip()}"
    if "Apache-2.0" in choices:
        return f"Copyright (c) {holder}\n\n{(ROOT / 'LICENSE-APACHE').read_text(encoding='utf-8').strip()}"
    raise SystemExit(f"{name} has the license `{license}`, but no file with its text")


def bundled(target):
    """Returns the content of LICENSES-BUNDLED. A text that several libraries share appears once."""
    users = {}
    runtimes = {"the Rust standard library": "The Rust Project Contributors"}
    if target.endswith("-musl"):
        runtimes["musl"] = "2005-2020 Rich Felker, et al."
    for name, holder in runtimes.items():
        users[standard(name, "MIT", holder)] = [f"{name} (MIT)"]
    for library in libraries(target):
        for text in dict.fromkeys(texts(library)):
            users.setdefault(text, []).append(f"{library['name']} {library['version']} ({library['license']})")
    parts = ["\n".join(names) + f"\n\n{text}\n" for text, names in users.items()]
    return f"\n{'-' * 80}\n\n".join(["swarm-plan contains these libraries, each under its own license.\n", *parts]).encode()

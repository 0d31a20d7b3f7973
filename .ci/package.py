#!/usr/bin/env python3
"""Builds the wheel, the npm packages and the release archive from a compiled program.

Usage: package.py PROGRAM [--target TRIPLE] [--out FOLDER] [--no-launcher]
The target defaults to the host. PROGRAM is run to generate the man pages. Needs only cargo and Python 3.9.
"""
import argparse
import base64
import gzip
import hashlib
import io
import json
import pathlib
import subprocess
import sys
import tarfile
import tempfile
import zipfile

# Importing the scripts next to this one must leave no cache in the checkout.
sys.dont_write_bytecode = True
import notices
import readme

ROOT = pathlib.Path(__file__).resolve().parent.parent
# The notices of the libraries. They go wherever the program goes.
NOTICES = "LICENSES-BUNDLED"
# Maps a target triple to the wheel's platform tags and npm's `os` and `cpu`. A musl build is static and runs on
# any Linux. A gnu build depends on the C library of the build machine, so PyPI does not accept it.
TARGETS = {
    "x86_64-unknown-linux-musl": ("manylinux2014_x86_64.musllinux_1_1_x86_64", "linux", "x64"),
    "aarch64-unknown-linux-musl": ("manylinux2014_aarch64.musllinux_1_1_aarch64", "linux", "arm64"),
    "x86_64-unknown-linux-gnu": ("linux_x86_64", "linux", "x64"),
    "aarch64-unknown-linux-gnu": ("linux_aarch64", "linux", "arm64"),
    "x86_64-apple-darwin": ("macosx_10_12_x86_64", "darwin", "x64"),
    "aarch64-apple-darwin": ("macosx_11_0_arm64", "darwin", "arm64"),
    "x86_64-pc-windows-msvc": ("win_amd64", "win32", "x64"),
}
# The timestamp of every file in a zip archive. It is fixed so that packages are reproducible.
TIME = (2020, 1, 1, 0, 0, 0)


def output(*command):
    return subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout


def zipped(path, files):
    """Writes a zip archive. Each file is a tuple of (name, content, is executable)."""
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data, program in files:
            info = zipfile.ZipInfo(name, TIME)
            info.compress_type = zipfile.ZIP_DEFLATED
            info.create_system = 3  # Unix, so that the file modes are kept
            info.external_attr = (0o100755 if program else 0o100644) << 16
            archive.writestr(info, data)


def tarred(path, files):
    """Writes a gzipped tar archive. Each file is a tuple of (name, content, is executable)."""
    with gzip.GzipFile(path, "wb", 6, mtime=0) as file, tarfile.open(fileobj=file, mode="w") as archive:
        for name, data, program in files:
            info = tarfile.TarInfo(name)
            info.size, info.mode = len(data), 0o755 if program else 0o644
            archive.addfile(info, io.BytesIO(data))


def manual(program):
    """Generates the man pages, and returns them by their paths relative to the installation prefix."""
    with tempfile.TemporaryDirectory() as folder:
        output(program, "man", "--output", folder)
        return {f"share/man/man1/{it.name}": it.read_bytes() for it in sorted(pathlib.Path(folder).iterdir())}


def wheel(out, about, program, data, pages, texts, platforms):
    licenses = [it for it in texts if it.startswith("LICENSE")]
    license_files = "".join(f"License-File: {it}\n" for it in licenses)
    name = f"swarm_plan-{about['version']}"
    tags = "".join(f"Tag: py3-none-{it}\n" for it in platforms.split("."))
    metadata = (
        f"Metadata-Version: 2.4\nName: swarm-plan\nVersion: {about['version']}\n"
        f"Summary: {about['description']}\nLicense-Expression: {about['license']}\n{license_files}"
        f"Keywords: {','.join(about['keywords'])}\nRequires-Python: >=3.8\n"
        f"Project-URL: Repository, {about['repository']}\n"
        "Description-Content-Type: text/markdown\n\n"
    )
    info = f"{name}.dist-info"
    files = [
        (f"{name}.data/scripts/{program}", data, True),
        *((f"{name}.data/data/{path}", text, False) for path, text in pages.items()),
        (f"{info}/METADATA", metadata.encode() + texts["README.md"], False),
        (f"{info}/WHEEL", f"Wheel-Version: 1.0\nGenerator: swarm-plan\nRoot-Is-Purelib: false\n{tags}".encode(), False),
        *((f"{info}/licenses/{it}", texts[it], False) for it in licenses),
    ]
    record = ""
    for path, content, _ in files:
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
        record += f"{path},sha256={digest},{len(content)}\n"
    files.append((f"{info}/RECORD", f"{record}{info}/RECORD,,\n".encode(), False))
    zipped(out / f"{name}-py3-none-{platforms}.whl", files)


def npm(out, about, name, fields, files, texts):
    """Writes an npm package. `fields` are added to its package.json."""
    common = {key: about[key] for key in ("version", "description", "license")}
    common["repository"] = {"type": "git", "url": f"git+{about['repository']}.git"}
    manifest = json.dumps({"name": name, **common, **fields}, indent=2).encode()
    files = [("package.json", manifest, False), *files, *((path, text, False) for path, text in texts.items())]
    path = name.lstrip("@").replace("/", "-")
    tarred(out / f"npm-{path}-{about['version']}.tgz", [(f"package/{it}", *rest) for it, *rest in files])


def launcher(out, about, pages, texts):
    """Writes the npm package `swarm-plan`, which depends on the packages of all platforms."""
    platforms = sorted({f"@swarm-plan/{it[1]}-{it[2]}" for it in TARGETS.values()})
    fields = {
        "keywords": about["keywords"],
        "bin": {"swarm-plan": "run.js"},
        "man": list(pages),
        "engines": {"node": ">=26"},
        "optionalDependencies": {it: about["version"] for it in platforms},
    }
    npm(out, about, "swarm-plan", fields, [("run.js", (ROOT / ".npm/run.js").read_bytes(), True)], pages | texts)


def main():
    words = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    words.add_argument("program", type=pathlib.Path)
    words.add_argument("--target", choices=TARGETS)
    words.add_argument("--out", type=pathlib.Path, default=ROOT / "target/packages")
    words.add_argument("--no-launcher", action="store_true", help="leave out the npm package that all platforms share")
    args = words.parse_args()
    target = args.target or output("rustc", "-vV").split("host: ")[1].split()[0]
    about = readme.package()
    platforms, system, processor = TARGETS[target]
    program = "swarm-plan.exe" if system == "win32" else "swarm-plan"
    data, pages = args.program.read_bytes(), manual(args.program.resolve())
    args.out.mkdir(parents=True, exist_ok=True)
    texts = {"README.md": readme.published(about)}
    texts |= {it: (ROOT / it).read_bytes() for it in ("CHANGELOG.md", "LICENSE-MIT", "LICENSE-APACHE")}
    if not args.no_launcher:
        launcher(args.out, about, pages, texts)
    texts[NOTICES] = notices.bundled(target)
    wheel(args.out, about, program, data, pages, texts, platforms)
    fields = {"os": [system], "cpu": [processor]}
    npm(args.out, about, f"@swarm-plan/{system}-{processor}", fields, [(program, data, True)], texts)
    files = [(program, data, True), *((path, text, False) for path, text in (texts | pages).items())]
    # The names must match `package.metadata.binstall` in Cargo.toml.
    if system == "win32":
        zipped(args.out / f"swarm-plan-{target}.zip", files)
    else:
        tarred(args.out / f"swarm-plan-{target}.tgz", files)
    for it in sorted(args.out.iterdir()):
        print(f"{it.stat().st_size / 1e6:6.1f} MB  {it.name}")


main()

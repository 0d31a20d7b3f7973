"""The build backend (PEP 517) with which pre-commit installs the hook `swarm-plan`.

It builds a wheel. If this version is published for the platform, the wheel only depends on the
published one. Otherwise it contains the program, which cargo compiles. Needs Python 3.8.
"""
import base64
import hashlib
import os
import pathlib
import platform
import re
import shutil
import subprocess
import sys
import tempfile
import zipfile

ROOT = pathlib.Path(__file__).resolve().parent.parent
# The platforms of `TARGETS` in package.py, as Python names them.
PUBLISHED_PLATFORMS = {
    ("linux", "x86_64"),
    ("linux", "aarch64"),
    ("darwin", "x86_64"),
    ("darwin", "arm64"),
    ("win32", "AMD64"),
}


def setting(key):
    """Returns a value from pyproject.toml. Python has no TOML parser before 3.11."""
    text = (ROOT / "pyproject.toml").read_text(encoding="utf-8")
    return re.search(rf'^{key} = "?([^"\s]+)', text, re.MULTILINE)[1]


def compile_program():
    """Returns the file name and the content of the program."""
    cargo = shutil.which("cargo") or shutil.which("cargo", path=str(pathlib.Path.home() / ".cargo/bin"))
    if cargo is None:
        sys.exit("The hook `swarm-plan` compiles the program, and needs Rust. If swarm-plan is installed, use the hook `swarm-plan-system`.")
    with tempfile.TemporaryDirectory() as root:
        # A target directory in pre-commit's cache would stay there forever.
        environment = {"CARGO_TARGET_DIR": os.path.join(root, "target"), **os.environ}
        subprocess.run([cargo, "install", "--locked", "--path", ".", "--root", root], cwd=ROOT, env=environment, check=True)
        (program,) = pathlib.Path(root, "bin").iterdir()
        return program.name, program.read_bytes()


def build_wheel(wheel_directory, config_settings=None, metadata_directory=None):
    version = setting("version")
    name = f"swarm_plan_pre_commit-{version}"
    metadata = f"Metadata-Version: 2.1\nName: swarm-plan-pre-commit\nVersion: {version}\n"
    files = {}
    if setting("published") == "true" and (sys.platform, platform.machine()) in PUBLISHED_PLATFORMS:
        metadata += f"Requires-Dist: swarm-plan=={version}\n"
    else:
        file_name, content = compile_program()
        files[f"{name}.data/scripts/{file_name}"] = content
    # The wheel is installed on the machine that builds it, so it needs no platform tag.
    tag = "py3-none-any"
    files[f"{name}.dist-info/METADATA"] = metadata.encode()
    files[f"{name}.dist-info/WHEEL"] = f"Wheel-Version: 1.0\nGenerator: swarm-plan\nRoot-Is-Purelib: false\nTag: {tag}\n".encode()
    record = ""
    for path, content in files.items():
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
        record += f"{path},sha256={digest},{len(content)}\n"
    files[f"{name}.dist-info/RECORD"] = f"{record}{name}.dist-info/RECORD,,\n".encode()

    wheel = f"{name}-{tag}.whl"
    with zipfile.ZipFile(os.path.join(wheel_directory, wheel), "w") as archive:
        for path, content in files.items():
            info = zipfile.ZipInfo(path)
            info.create_system = 3  # Unix, so that the mode is kept
            info.external_attr = (0o100755 if "/scripts/" in path else 0o100644) << 16
            archive.writestr(info, content)
    return wheel

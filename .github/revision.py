#!/usr/bin/env python3
"""Prints a hash of the action's source code, which identifies the program that it compiles.

The version number is the same for many commits, and the reference in `uses:` can be a branch that moves.
"""
import hashlib
from pathlib import Path


def source_hash(root: Path) -> str:
    """Returns a hash of the names and contents of the files that the program is built from."""
    paths = [*root.glob("Cargo.*"), *root.glob("src/**/*"), *root.glob("schemas/*")]
    digest = hashlib.sha256()
    for path in sorted(it for it in paths if it.is_file()):
        digest.update(path.relative_to(root).as_posix().encode() + b"\0" + path.read_bytes() + b"\0")
    return digest.hexdigest()[:32]


if __name__ == "__main__":
    print(source_hash(Path(__file__).resolve().parent.parent), end="")

#!/usr/bin/env python3
"""Checks that the library still has the public API of its releases, and no more.

Usage: api.py [--add] [DIRECTORY]

`released-api.txt` has one promise per line, and each has to hold in the current code. The line of a
struct or enum lists all fields or variants if a program can rely on there being no others. Items
marked `#[doc(hidden)]` are not promised, but they can keep an earlier promise. An item that keeps
its released path through a hidden re-export is listed under that path, and its own name as an alias.

--add adds the current API to the file, which promises it. DIRECTORY has rustdoc's JSON of both crates;
without it, cargo generates them.
"""
import json
import os
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
RELEASED = HERE / "released-api.txt"
CRATES = ("swarm_plan", "swarm_plan_core")
# Traits that the compiler implements. Of these, only `Send` and `Sync` are promised.
IGNORED_TRAITS = {"Freeze", "RefUnwindSafe", "StructuralPartialEq", "TrivialClone", "Unpin", "UnsafeUnpin", "UnwindSafe"}


def variant_of(value):
    """Returns the name and the content of a Rust enum in serde's JSON."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def is_hidden(item):
    return "doc(hidden)" in json.dumps(item["attrs"])


class Api:
    """The public items of both crates, as a program sees them under `swarm_plan::`."""

    def __init__(self, directory, with_hidden, released_paths):
        self.crates = {name: json.loads((directory / f"{name}.json").read_text()) for name in CRATES}
        self.with_hidden = with_hidden
        self.released_paths = released_paths
        # Ids differ between the two files, so the path of the definition connects them.
        self.definitions = {
            (tuple(summary["path"]), summary["kind"]): (name, int(id))
            for name, crate in self.crates.items()
            for id, summary in crate["paths"].items()
            if summary["crate_id"] == 0
        }
        self.public_paths = {}
        self.visit((CRATES[0], self.crates[CRATES[0]]["root"]), ())
        # A released path stays the name of its item, also if a shorter one is added.
        self.names = {
            key: min(paths, key=lambda path: (path not in released_paths, path.count("::"), path))
            for key, paths in self.public_paths.items()
        }
        self.crate = self.self_type = None

    def item(self, key):
        return self.crates[key[0]]["index"].get(str(key[1]))

    def resolve(self, crate, id):
        """Returns the key of an item in the crate that defines it."""
        summary = self.crates[crate]["paths"].get(str(id))
        return summary and self.definitions.get((tuple(summary["path"]), summary["kind"])) or (crate, id)

    def is_shown(self, item):
        return item is not None and (self.with_hidden or not is_hidden(item))

    def visit(self, module, path):
        for id in self.item(module)["inner"]["module"]["items"]:
            key = (module[0], id)
            item = self.item(key)
            if item is None or item["visibility"] != "public":
                continue
            name, reexport = item["name"], item["inner"].get("use")
            is_released_name = reexport and "::".join((*path, reexport["name"])) in self.released_paths
            if not (self.is_shown(item) or is_released_name):
                continue
            if reexport:
                name, key = reexport["name"], self.resolve(module[0], reexport["id"])
                item = self.item(key)
                if not self.is_shown(item):
                    continue
                if reexport["is_glob"] and "module" in item["inner"]:
                    self.visit(key, path)
                    continue
            self.public_paths.setdefault(key, []).append("::".join((*path, name)))
            if "module" in item["inner"]:
                self.visit(key, (*path, name))

    def lines(self):
        """Yields every promise that the current code keeps."""
        for key, name in self.names.items():
            self.crate, self.self_type = key[0], None
            yield from (f"{path}: alias of {name}" for path in self.public_paths[key] if path != name)
            yield from self.describe(name, self.item(key))
        for self.crate, crate in self.crates.items():
            for item in crate["index"].values():
                if "impl" in item["inner"] and item["crate_id"] == 0 and self.is_shown(item):
                    yield from self.describe_impl(item["inner"]["impl"])

    def members(self, ids):
        items = (self.item((self.crate, id)) for id in ids if id is not None)
        return [item for item in items if self.is_shown(item)]

    def describe(self, name, item):
        kind, inner = variant_of(item["inner"])
        is_open = "non_exhaustive" in json.dumps(item["attrs"])
        generics = self.generics(inner["generics"]) if isinstance(inner, dict) and "generics" in inner else ""
        if kind in ("struct", "enum"):
            self.self_type = name
        if kind in ("struct", "variant"):
            shape, fields = variant_of(inner["kind"])
            ids = fields["fields"] if isinstance(fields, dict) else fields or []
            members = self.members(ids)
            is_open |= len(members) < len(ids) or isinstance(fields, dict) and fields["has_stripped_fields"]
            if kind == "variant" and shape == "tuple" and not is_open:
                yield f"{name}: variant({self.types(it['inner']['struct_field'] for it in members)})"
                return
            names = ", ".join(sorted(it["name"] for it in members))
            all_fields = "" if fields is None else f"({names})" if shape == "tuple" else f" {{ {names} }}"
            yield f"{name}: {kind}{generics}{' { .. }' if is_open else all_fields}"
        elif kind == "enum":
            members = self.members(inner["variants"])
            is_open |= len(members) < len(inner["variants"])
            yield f"{name}: enum{generics} {{ {'..' if is_open else ', '.join(sorted(it['name'] for it in members))} }}"
        elif kind == "trait":
            members = self.members(inner["items"])
            required = sorted(it["name"] for it in members if not it["inner"].get("function", {}).get("has_body"))
            yield f"{name}: trait{generics} [{self.bounds(inner['bounds'])}] requires {{ {', '.join(required)} }}"
        else:
            members = []
            if kind == "function":
                yield f"{name}: fn{generics}{self.signature(inner['sig'])}"
                if inner["header"]["is_const"]:
                    yield f"{name}: const fn"
            elif kind == "struct_field":
                yield f"{name}: field {self.type(inner)}"
            elif isinstance(inner, dict) and inner.get("type"):
                yield f"{name}: {kind.replace('_', ' ')}{generics} {self.type(inner['type'])}"
            else:
                yield f"{name}: {kind.replace('_', ' ')}"
        for member in members:
            yield from self.describe(f"{name}::{member['name']}", member)

    def describe_impl(self, block):
        def is_public(path):
            return path is not None and self.resolve(self.crate, path["id"]) in self.names

        trait, target = block["trait"], block["for"].get("resolved_path")
        if block["blanket_impl"] or block["is_negative"] or not (is_public(target) or is_public(trait)):
            return
        self.self_type = self.type(block["for"])
        if trait is None:
            for member in self.members(block["items"]):
                yield from self.describe(f"{self.self_type}::{member['name']}", member)
        elif self.path(trait) not in IGNORED_TRAITS and "?" not in self.path(trait):
            types = [it for it in self.members(block["items"]) if "assoc_type" in it["inner"]]
            types = "".join(f", {it['name']} = {self.type(it['inner']['assoc_type']['type'])}" for it in types)
            yield f"{self.self_type}: impl {self.path(trait)}{types}"

    def signature(self, signature):
        output = f" -> {self.type(signature['output'])}" if signature["output"] else ""
        inputs = (("self: " if name == "self" else "") + self.type(type) for name, type in signature["inputs"])
        return f"({', '.join(inputs)}){output}"

    def generics(self, generics):
        """Formats type parameters with their bounds. Lifetimes are left out."""
        parameters = {}
        for parameter in generics["params"]:
            kind, inner = variant_of(parameter["kind"])
            if kind != "lifetime" and not inner.get("is_synthetic"):
                parameters[parameter["name"]] = list(inner.get("bounds", []))
        for predicate in generics["where_predicates"]:
            if inner := predicate.get("bound_predicate"):
                parameters.setdefault(self.type(inner["type"]), []).extend(inner["bounds"])
        parts = [f"{name}: {self.bounds(bounds)}" if bounds else name for name, bounds in parameters.items()]
        return f"<{', '.join(parts)}>" if parts else ""

    def bounds(self, bounds):
        traits = (it["trait_bound"] for it in bounds if "trait_bound" in it)
        return " + ".join(sorted(("?" if it["modifier"] == "maybe" else "") + self.path(it["trait"]) for it in traits))

    def path(self, path):
        """Formats a type or trait by its public name. One that has none starts with `?`."""
        key = self.resolve(self.crate, path["id"])
        parts = self.crates[self.crate]["paths"].get(str(path["id"]), {}).get("path") or [CRATES[0], path["path"]]
        prefix = "?" if parts[0] in CRATES else "" if parts[0] in ("std", "core", "alloc") else f"{parts[0]}::"
        name = self.names.get(key) or prefix + parts[-1].split("::")[-1]
        kind, arguments = variant_of(path["args"] or "none")
        if kind == "parenthesized":
            output = f" -> {self.type(arguments['output'])}" if arguments["output"] else ""
            return f"{name}({self.types(arguments['inputs'])}){output}"
        if kind != "angle_bracketed":
            return name
        parts = [self.type(it["type"]) for it in arguments["args"] if "type" in it]
        parts += [it["const"]["expr"] for it in arguments["args"] if "const" in it]
        for constraint in arguments["constraints"]:
            kind, bound = variant_of(constraint["binding"])
            parts.append(f"{constraint['name']} = {self.type(bound['type']) if kind == 'equality' else self.bounds(bound)}")
        return f"{name}<{', '.join(parts)}>" if parts else name

    def types(self, types):
        return ", ".join(map(self.type, types))

    def type(self, type):
        match variant_of(type):
            case "generic", "Self":
                return self.self_type or "Self"
            case "generic" | "primitive", name:
                return name
            case "resolved_path", path:
                return self.path(path)
            case "borrowed_ref", inner:
                lifetime = "'static " if inner["lifetime"] == "'static" else ""
                return f"&{lifetime}{'mut ' if inner['is_mutable'] else ''}{self.type(inner['type'])}"
            case "tuple", types:
                return f"({self.types(types)})"
            case "slice", element:
                return f"[{self.type(element)}]"
            case "array", inner:
                return f"[{self.type(inner['type'])}; {inner['len']}]"
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", inner:
                return f"dyn {' + '.join(sorted(self.path(it['trait']) for it in inner['traits']))}"
            case "function_pointer", inner:
                return f"fn{self.signature(inner['sig'])}"
            case "qualified_path", inner:
                return f"{self.type(inner['self_type'])}::{inner['name']}"
        raise ValueError(f"unknown kind of type in rustdoc's JSON: {type}")


def generate_json():
    """Runs rustdoc, and returns the directory with its output."""
    command = ["cargo", "doc", "--quiet", "--locked", "--no-deps", "--lib", "--workspace", "--features", "miette"]
    subprocess.run(command, cwd=HERE.parent, env=os.environ | {"RUSTDOC": str(HERE / "rustdoc-json")}, check=True)
    return HERE.parent / os.environ.get("CARGO_TARGET_DIR", "target") / "doc"


def read_released():
    """Returns the promises. The file joins the traits of a type into one line."""
    promises = set()
    for line in RELEASED.read_text().splitlines():
        name, separator, traits = line.partition(": impl ")
        is_impl = separator and ": " not in name
        promises |= {f"{name}: impl {it}" for it in traits.split("; impl ")} if is_impl else {line}
    return promises


def write_released(promises):
    lines = []
    for line in sorted(promises, key=lambda it: it.split(": ", 1)):
        name, promise = line.split(": ", 1)
        if promise.startswith("impl ") and lines and lines[-1].startswith(f"{name}: impl "):
            lines[-1] += f"; {promise}"
        else:
            lines.append(line)
    RELEASED.write_text("".join(f"{line}\n" for line in lines))


def main():
    directories = [it for it in sys.argv[1:] if it != "--add"]
    directory = pathlib.Path(directories[0]) if directories else generate_json()
    released = read_released()
    released_paths = {it.split(": ")[0] for it in released if ": alias of " not in it}
    current = set(Api(directory, True, released_paths).lines())
    # A type may stop having private or hidden members.
    opened = {re.sub(r"(: (struct|enum)(<.*>)?)( \{.*\}|\(.*\))?$", r"\1 { .. }", it) for it in current}
    broken = sorted(released - current - opened)
    for promise in broken:
        name, description = promise.split(": ", 1)
        start = f"{name}: {re.match('[a-z]+', description)[0]}"
        now = [it for it in current - released if it.startswith(start)]
        print(f"released: {promise}\n     now: {now[0] if now else 'missing'}")
    if broken:
        sys.exit(f"{len(broken)} released items changed. Keep them, and add what is new under a new name.")
    documented = set(Api(directory, False, released_paths).lines())
    promised = {it.split(": ")[0] for it in released}
    added = sorted({it.split(": ")[0] for it in documented} - promised)
    if "--add" in sys.argv:
        write_released(released | documented)
    elif added:
        print(*added, sep="\n")
        sys.exit(f"{len(added)} items became public. Make them `pub(crate)` or `#[doc(hidden)]`, or promise them with --add.")
    print(f"the library keeps all {len(released)} promises of its releases")


main()

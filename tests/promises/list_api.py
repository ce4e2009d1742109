#!/usr/bin/env python3
"""Lists what a release adds to the public items below api/, from the JSON of rustdoc.

Usage: list_api.py VERSION FOLDER
FOLDER has the JSON of hatui and of each crate that it consists of.
CONTRIBUTING.md has the commands that make the JSON.
"""

import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

Json = dict[str, Any]

API = Path(__file__).parent / "api"
TYPES = ("struct", "enum")
# api.rs imports these traits.
TRAITS = {"Clone", "Copy", "Debug", "Default", "Display", "Eq", "Error", "Hash", "Ord", "PartialEq", "PartialOrd"}
TRAITS |= {"Send", "Serialize", "Sync"}
# The prelude has these types, or api.rs imports them.
IMPORTED = {"Arc", "BTreeMap", "BTreeSet", "Box", "Cow", "Duration", "ExitCode", "IpAddr", "Option", "Path", "PathBuf"}
IMPORTED |= {"Range", "Result", "String", "Vec", "VecDeque"}
# rustdoc names the private module in which a type of another crate is defined.
FOREIGN = {
    r"(std|core|alloc)::io::error::": "std::io::",
    r"tokio::sync::mpsc::\w+::": "tokio::sync::mpsc::",
    r"tokio::sync::semaphore::": "tokio::sync::",
    r"ratatui_core::(layout|style|text|buffer)::(\w+::)?": r"ratatui::\1::",
}


class Export(NamedTuple):
    """An item under one of its public paths."""

    path: str
    item: Json
    crate: "Crate"

    @property
    def definition(self) -> str:
        return self.crate.definition(self.item["id"])


def kind(item: Json) -> str:
    return str(next(iter(item["inner"])))


def details(item: Json) -> Json:
    return dict(item["inner"][kind(item)])


def is_hidden(item: Json) -> bool:
    return "doc(hidden)" in str(item["attrs"])


def may_grow(item: Json) -> bool:
    return "non_exhaustive" in str(item["attrs"])


class Crate:
    """The documented items of one crate."""

    def __init__(self, file: Path, names: dict[str, str], crates: dict[str, "Crate"]) -> None:
        self.document = json.loads(file.read_text())
        self.names = names
        self.crates = crates
        own = {number: entry for number, entry in self.document["paths"].items() if entry["crate_id"] == 0}
        self.numbers = {(entry["kind"], *entry["path"]): int(number) for number, entry in own.items()}
        self.exports: list[Export] = []

    def publish(self, prefix: str) -> None:
        """Finds the public paths of a crate that makes a promise."""
        self.exports = list(self.walk(self.item(self.document["root"]), prefix))
        # The name in the definition comes before an old one.
        for export in sorted(self.exports, key=lambda export: not export.path.endswith(f"::{export.item['name']}")):
            self.names.setdefault(export.definition, export.path)

    def resolve(self, number: int) -> tuple["Crate", Json]:
        """An item, with the crate that defines it."""
        if str(number) in self.document["index"]:
            return self, self.item(number)
        entry = self.document["paths"][str(number)]
        crate = self.crates[entry["path"][0]]
        return crate, crate.item(crate.numbers[entry["kind"], *entry["path"]])

    def item(self, number: int) -> Json:
        return dict(self.document["index"][str(number)])

    def definition(self, number: int) -> str:
        return "::".join(self.document["paths"].get(str(number), {"path": ["hatui", str(number)]})["path"])

    def walk(self, module: Json, prefix: str) -> Iterator[Export]:
        for entry in map(self.item, details(module)["items"]):
            is_use = kind(entry) == "use"
            if is_hidden(entry):
                continue
            crate, item = self.resolve(details(entry)["id"]) if is_use else (self, entry)
            if is_hidden(item):
                continue
            if is_use and details(entry)["is_glob"]:
                yield from crate.walk(item, prefix)
                continue
            path = prefix + (details(entry)["name"] if is_use else item["name"])
            yield Export(path, item, crate)
            if kind(item) == "module":
                yield from crate.walk(item, f"{path}::")

    def named_type(self, value: Json, owner: str) -> str:
        path = self.definition(value["id"])
        for private, public in FOREIGN.items():
            path = re.sub(private, public, path)
        if path.startswith("hatui"):
            if path not in self.names:
                return "_"
            path = self.names[path]
        elif path.split("::")[-1] in IMPORTED and not re.search("::(io|fmt)::|eyre", path):
            path = path.split("::")[-1]
        given = value["args"]["angle_bracketed"]["args"] if value["args"] else []
        arguments = [self.type(argument["type"], owner) if "type" in argument else "'_" for argument in given]
        return f"{path}<{', '.join(arguments)}>" if arguments else path

    def type(self, value: Json | None, owner: str) -> str:
        """A type as Rust. One that has no public name is `_`, and each parameter is `u8`."""
        match value:
            case None:
                return "()"
            case {"primitive": name}:
                return str(name)
            case {"generic": name}:
                return owner if name == "Self" else "u8"
            case {"resolved_path": path}:
                return self.named_type(path, owner)
            case {"borrowed_ref": reference}:
                return ("&mut " if reference["is_mutable"] else "&") + self.type(reference["type"], owner)
            case {"slice": element}:
                return f"[{self.type(element, owner)}]"
            case {"array": array}:
                return f"[{self.type(array['type'], owner)}; {array['len']}]"
            case {"tuple": elements}:
                return f"({', '.join(self.type(element, owner) for element in elements)})"
        return "_"

    def use_of(self, path: str, item: Json, owner: str = "") -> str:
        """A statement that calls a function or reads a constant. An `impl` argument must be filled in by hand."""
        inner = details(item)
        if kind(item) != "function":
            return f"let _: {self.type(inner['type'], owner)} = {path};"
        arguments = ", ".join(f"any::<{self.type(argument[1], owner)}>()" for argument in inner["sig"]["inputs"])
        wait = ".await" if inner["header"]["is_async"] else ""
        return f"let _: {self.type(inner['sig']['output'], owner)} = {path}({arguments}){wait};"

    def fields(self, item: Json) -> list[Json | None]:
        """The fields of a struct or a variant. `None` stands for private ones."""
        match details(item)["kind"]:
            case {"tuple": numbers}:
                return [None if number is None else self.item(number) for number in numbers]
            case {"plain": named} | {"struct": named}:
                return [*map(self.item, named["fields"]), *[None] * named["has_stripped_fields"]]
        return []

    def literal(self, path: str, item: Json, owner: str | None) -> str:
        """A value with all fields; without an owner, the pattern for it."""
        fields = filter(None, self.fields(item))
        values = {field["name"]: f"any::<{self.type(details(field), owner)}>()" if owner else "_" for field in fields}
        if not values:
            return path
        if "0" in values:
            return f"{path}({', '.join(values.values())})"
        return path + " { " + ", ".join(f"{name}: {value}" for name, value in values.items()) + " }"

    def members(self, export: Export) -> Iterator[str]:
        """A statement for each field, variant, method and constant of a type."""
        owner = instance(export)
        if kind(export.item) == "struct":
            for field in self.fields(export.item):
                if field and not is_hidden(field):
                    yield f"let _: {self.type(details(field), owner)} = any::<{owner}>().{field['name']};"
        for variant in map(self.item, details(export.item).get("variants", [])):
            if not is_hidden(variant) and not may_grow(variant):
                yield f"let _ = {self.literal(export.path + '::' + variant['name'], variant, owner)};"
        for block in map(self.item, details(export.item)["impls"]):
            if details(block)["trait"] is None and not is_hidden(block):
                for member in map(self.item, details(block)["items"]):
                    if not is_hidden(member):
                        yield self.use_of(f"<{owner}>::{member['name']}", member, owner)

    def shape(self, export: Export) -> Iterator[str]:
        """Statements that no longer compile if a type gains a field or a variant, or loses a trait."""
        value = f"any::<{instance(export)}>()"
        if kind(export.item) == "enum":
            arms = []
            for variant in map(self.item, details(export.item)["variants"]):
                path = f"T::{variant['name']}"
                arms.append(path + " { .. }" if may_grow(variant) else self.literal(path, variant, None))
            arms += ["_"] * may_grow(export.item)
            yield f"{{ use {export.path} as T; match {value} {{ {' | '.join(arms)} => {{}} }} }}"
        elif not may_grow(export.item) and all(field and not is_hidden(field) for field in self.fields(export.item)):
            yield f"let {self.literal(export.path, export.item, None)} = {value};"
        blocks = [details(self.item(number)) for number in details(export.item)["impls"]]
        own = [block for block in blocks if block["trait"] and not block["is_negative"] and not block["blanket_impl"]]
        if traits := sorted({block["trait"]["path"].split("::")[-1] for block in own} & TRAITS):
            yield f"implements!({instance(export)}: {' + '.join(traits)});"

    def statements(self, earlier: str) -> Iterator[str]:
        """A statement for each path and each member that the earlier lists lack."""
        listed = set(re.findall(r"\{ use (\S+) as _; \}", earlier)) | set(map(subject, earlier.splitlines()))
        for export in self.exports:
            aliases = [other for other in self.exports if other.definition == export.definition]
            if export.path not in listed:
                is_value = kind(export.item) in ("function", "constant", "static")
                yield export.crate.use_of(export.path, export.item) if is_value else f"{{ use {export.path} as _; }}"
            if export in self.types():
                for alias in aliases:
                    if alias != export:
                        yield f"let _: {instance(alias)} = any::<{instance(export)}>();"
                for line in export.crate.members(export):
                    member = subject(line).removeprefix(export.path)
                    if all(alias.path + member not in listed for alias in aliases):
                        yield line

    def types(self) -> list[Export]:
        """Each struct and enum once."""
        types = (export for export in self.exports if kind(export.item) in TYPES)
        return [export for export in types if self.names[export.definition] == export.path]


def instance(export: Export) -> str:
    parameters = details(export.item)["generics"]["params"]
    arguments = ["'_" if "lifetime" in parameter["kind"] else "u8" for parameter in parameters]
    return f"{export.path}<{', '.join(arguments)}>" if arguments else export.path


def subject(statement: str) -> str:
    """What a statement is about: `model::View.contact`, `model::View::new`."""
    value = statement.partition(" = ")[2]
    if found := re.match(r"(?:any::)?<([\w:]+)(?:<[^>]*>)?>(?:\(\))?((?:\.|::)\w+)", value):
        return found[1] + found[2]
    return re.split(r"[^\w:]", re.sub(r"::<[^>]*>", "", value))[0]


def write(file: Path, title: str, lines: list[str], earlier: str) -> None:
    body = "".join(f"    {line}\n" for line in lines if line not in earlier)
    file.write_text(f"//! {title}\n\nuse super::*;\n\n#[rustfmt::skip]\nasync fn released() {{\n{body}}}\n")


def main() -> None:
    version = sys.argv[1]
    stem = "release_" + "_".join(version.split(".")[:2])
    earlier = "".join(file.read_text() for file in API.glob("*.rs") if not file.name.startswith(stem))
    names: dict[str, str] = {}
    parts: dict[str, Crate] = {}
    for file in Path(sys.argv[2]).glob("hatui*.json"):
        parts[file.stem] = Crate(file, names, parts)
    parts["hatui_parsers"].publish("parsers::")
    parts["hatui"].publish("")
    crates = [parts["hatui_parsers"], parts["hatui"]]
    items = [line for crate in crates for line in crate.statements(earlier)]
    write(API / f"{stem}_items.rs", f"The items that release {version} added.", items, earlier)
    shapes = [line for crate in crates for export in crate.types() for line in export.crate.shape(export)]
    title = f"The types of release {version} with all their fields and variants, and their traits."
    write(API / f"{stem}_types.rs", title, shapes, earlier)


if __name__ == "__main__":
    main()

"""A pod's variables and volumes, as a kubelet prepares them."""

import base64
import os
import re
import uuid
from pathlib import Path

from .control import Control, Refused
from .shell import Json


def expand(text: str, known: dict[str, str]) -> str:
    return re.sub(r"\$\$|\$\((\w+)\)", lambda found: known.get(found[1], found[0]) if found[1] else "$", text)


def variables(control: Control, metadata: Json, container: Json) -> dict[str, str]:
    known: dict[str, str] = {}
    for variable in container["env"]:
        name = variable["name"]
        match variable.get("valueFrom"):
            case None:
                known[name] = expand(variable.get("value", ""), known)
            case {"fieldRef": {"fieldPath": path}}:
                label = re.fullmatch(r"metadata\.labels\['(.*)'\]", path)
                known[name] = metadata["labels"].get(label[1], "") if label else metadata[path.split(".")[1]]
            case {"secretKeyRef": source}:
                try:
                    known[name] = _secret(control, source["name"])[source["key"]].decode()
                except Refused:
                    if not source.get("optional"):
                        raise
            case other:
                raise NotImplementedError(other)
    return known


def claimed(control: Control, folder: Path, claim: str) -> Path:
    """A claim's folder. A new claim of the same name gets a new one."""
    return folder / "volumes" / f"{claim}-{control.get(f'persistentvolumeclaims/{claim}')['metadata']['uid']}"


def create(path: Path, group: int) -> None:
    path.mkdir(parents=True, exist_ok=True)
    os.chown(path, 0, group)
    path.chmod(0o2770)


def project(control: Control, volume: Json, path: Path) -> None:
    """Writes Secrets as links through `..data`, which is swapped when they change."""
    files: dict[str, bytes] = {}
    for source in volume.get("sources") or []:
        data = _secret(control, source["secret"]["name"])
        files |= {item["path"]: data[item["key"]] for item in source["secret"]["items"]}
    if all((path / name).exists() and (path / name).read_bytes() == content for name, content in files.items()):
        return
    version = path / f"..{uuid.uuid4()}"
    version.mkdir()
    for name, content in files.items():
        (version / name).write_bytes(content)
        (version / name).chmod(volume["defaultMode"])
        if not (path / name).is_symlink():
            (path / name).symlink_to(f"..data/{name}")
    (path / "..next").symlink_to(version.name)
    (path / "..next").replace(path / "..data")


def _secret(control: Control, name: str) -> dict[str, bytes]:
    return {key: base64.b64decode(value) for key, value in control.get(f"secrets/{name}")["data"].items()}

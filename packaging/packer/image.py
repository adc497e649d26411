"""The image: an OCI layout of one layer, in a tar file. Its signature is in another."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from . import tarball
from .cosign import Key
from .dockerfile import LastStage, last_stage
from .release import Release
from .shell import ROOT, run

Json = dict[str, Any]

_DATA_FOLDER = "var/lib/centralita"
_MEDIA = "application/vnd.oci.image"
_COSIGN = "dev.cosignproject.cosign"


@dataclass(frozen=True)
class Blob:
    media_type: str
    sha256: str
    size: int

    @property
    def path(self) -> str:
        return f"blobs/sha256/{self.sha256}"

    @property
    def descriptor(self) -> Json:
        return {"mediaType": self.media_type, "digest": f"sha256:{self.sha256}", "size": self.size}


def assemble_root(programs: list[Path], licences: Path, root: Path) -> Path:
    """Gives the folder of the programs in it, which have lost their debugging information."""
    run(ROOT / "k8s/rootfs", "--licences", licences, *programs, root)
    return root / "usr/local/bin"


def write(release: Release, root: Path, work: Path, output: Path) -> Blob:
    """Gives the manifest, whose digest names the image."""
    stage = last_stage((ROOT / "Dockerfile").read_text())
    layout, plain, packed = work / "image", work / "layer.tar", work / "layer.tar.gz"
    (layout / "blobs/sha256").mkdir(parents=True)

    tarball.pack(root, plain, release.time_s, owners={_DATA_FOLDER: stage.owner})
    tarball.compress(plain, packed)
    layer = _add_file(layout, f"{_MEDIA}.layer.v1.tar+gzip", packed)
    config = _add_json(layout, f"{_MEDIA}.config.v1+json", _config(release, stage, tarball.sha256(plain)))
    manifest = _add_manifest(layout, config, layer.descriptor)

    name = f"centralita:{release.version}"
    entry = manifest.descriptor
    entry["platform"] = {"os": "linux", "architecture": release.architecture}
    entry["annotations"] = {
        "org.opencontainers.image.ref.name": release.version,
        # Podman and containerd name the image by this.
        "io.containerd.image.name": f"docker.io/library/{name}",
    }
    _write_index(layout, entry)
    (layout / "oci-layout").write_text(json.dumps({"imageLayoutVersion": "1.0.0"}))
    # Docker without containerd's store reads this file alone.
    for_docker = [{"Config": config.path, "RepoTags": [name], "Layers": [layer.path]}]
    (layout / "manifest.json").write_text(json.dumps(for_docker))
    tarball.pack(layout, output / f"{release.stem}.oci.tar", release.time_s)
    return manifest


def write_signature(release: Release, manifest: Blob, key: Key, work: Path, target: Path) -> None:
    """Unpacked over the image, this gives the layout of `cosign save`. `cosign sign` itself needs a registry."""
    layout = work / "signature"
    (layout / "blobs/sha256").mkdir(parents=True)
    claim = {
        "identity": {"docker-reference": "centralita"},
        "image": {"docker-manifest-digest": manifest.descriptor["digest"]},
        "type": "cosign container image signature",
    }
    payload = _add_json(layout, "application/vnd.dev.cosign.simplesigning.v1+json", {"critical": claim})
    layer = payload.descriptor | {"annotations": {f"{_COSIGN}/signature": key.sign(layout / payload.path)}}
    contents = {"architecture": "", "os": "", "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]}}
    signatures = _add_manifest(layout, _add_json(layout, f"{_MEDIA}.config.v1+json", contents), layer)
    _write_index(
        layout,
        manifest.descriptor | {"annotations": {"kind": f"{_COSIGN}/image"}},
        signatures.descriptor | {"annotations": {"kind": f"{_COSIGN}/sigs"}},
    )
    tarball.pack(layout, target, release.time_s)


def _config(release: Release, stage: LastStage, layer_sha256: str) -> Json:
    return {
        "created": release.timestamp,
        "architecture": release.architecture,
        "os": "linux",
        "config": {
            "User": f"{stage.owner.user}:{stage.owner.group}",
            "Env": stage.env,
            "ExposedPorts": {f"{port}/tcp": {} for port in stage.ports},
            "Entrypoint": stage.entry_point,
            "Cmd": stage.arguments,
        },
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{layer_sha256}"]},
        "history": [{"created": release.timestamp, "created_by": "./package"}],
    }


def _write_index(layout: Path, *entries: Json) -> None:
    index = {"schemaVersion": 2, "mediaType": f"{_MEDIA}.index.v1+json", "manifests": entries}
    (layout / "index.json").write_text(json.dumps(index))


def _add_manifest(layout: Path, config: Blob, layer: Json) -> Blob:
    media_type = f"{_MEDIA}.manifest.v1+json"
    manifest = {"schemaVersion": 2, "mediaType": media_type, "config": config.descriptor, "layers": [layer]}
    return _add_json(layout, media_type, manifest)


def _add_file(layout: Path, media_type: str, file: Path) -> Blob:
    blob = Blob(media_type, tarball.sha256(file), file.stat().st_size)
    file.rename(layout / blob.path)
    return blob


def _add_json(layout: Path, media_type: str, content: Json) -> Blob:
    file = layout / "unnamed"
    file.write_text(json.dumps(content))
    return _add_file(layout, media_type, file)

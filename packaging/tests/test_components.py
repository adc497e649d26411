"""The list of components, and the licences that go with them."""

import hashlib
import json
import re
import tarfile
from pathlib import Path
from typing import Any

import pytest

from made import DEBUG_PROGRAM, Made, make
from packer.shell import ROOT

Json = dict[str, Any]


@pytest.fixture(scope="module")
def listing(made: Made) -> Json:
    document: Json = json.loads(made.file(".cdx.json").read_text())
    return document


def shipped(made: Made, name: str) -> bytes:
    with tarfile.open(made.file(".tar.gz")) as tar:
        content = tar.extractfile(next(entry for entry in tar if entry.name.endswith(name)))
        assert content
        return content.read()


def named(listing: Json, name: str) -> Json:
    component: Json = next(component for component in listing["components"] if component["name"] == name)
    return component


def test_it_has_what_is_linked_and_not_what_only_builds_or_tests(listing: Json) -> None:
    names = {component["name"] for component in listing["components"]}
    assert {"tokio", "rustls", "openraft", "centralita-routing", "sqlite", "rust-std"} < names
    assert names.isdisjoint({"serde_derive", "cc", "protox", "proptest", "object_store", "windows-sys"})


def test_it_has_the_crates_whose_source_paths_the_program_holds(programs: Path, tmp_path: Path) -> None:
    # The tests' program is built with this feature.
    listing = json.loads(make(programs, tmp_path, flags=("--object-store",)).file(".cdx.json").read_text())
    paths = re.findall(rb"/registry/src/[^/]+/([\w.+-]+)/src/", DEBUG_PROGRAM.read_bytes())
    held = {path.decode() for path in paths}
    listed = {f"{component['name']}-{component['version']}" for component in listing["components"]}
    assert len(held) > 100
    assert held - listed == set()


def test_every_component_is_reached_from_the_product(listing: Json) -> None:
    needs = {entry["ref"]: entry["dependsOn"] for entry in listing["dependencies"]}
    reached: set[str] = set()
    waiting = set(needs[listing["metadata"]["component"]["bom-ref"]])
    while waiting:
        reached |= waiting
        waiting = {other for ref in waiting for other in needs.get(ref, [])} - reached
    components = [*listing["components"], *named(listing, "image")["components"]]
    assert sorted(reached) == sorted(component["bom-ref"] for component in components)


def test_it_has_the_images_debian_packages(listing: Json) -> None:
    packages = {package["name"]: package["purl"] for package in named(listing, "image")["components"]}
    assert list(packages) == ["busybox", "ca-certificates", "libc6", "libgcc-s1"]
    assert re.fullmatch(r"pkg:deb/\w+/libc6@2\.\S+\?arch=\w+&distro=\S+", packages["libc6"])


def test_a_programs_hash_is_that_of_the_shipped_file(made: Made, listing: Json) -> None:
    (stated,) = named(listing, "centralita-sim")["hashes"]
    assert stated["content"] == hashlib.sha256(shipped(made, "bin/centralita-sim")).hexdigest()


def test_every_crate_has_a_licence_and_its_text(made: Made, listing: Json) -> None:
    _, texts = shipped(made, "third-party.txt").decode().split("=" * 100, 1)
    crates = [component for component in listing["components"] if component.get("purl", "").startswith("pkg:cargo/")]
    assert len(crates) > 300
    assert [crate["name"] for crate in crates if f"\n{crate['name']} {crate['version']}: " not in texts] == []
    assert [crate["name"] for crate in crates if "/" in crate["licenses"][0]["expression"]] == []
    # Of C code within a crate.
    assert ": mimalloc/LICENSE\n" in texts
    assert "Mozilla Public License Version 2.0" in texts


def test_the_pages_bundle_no_third_party_code() -> None:
    remedy = "list it in packer/components.py, and its licence in packer/licences.py"
    assert "dependencies" not in json.loads((ROOT / "tier/package.json").read_text()), remedy
    foreign = re.compile(r"copyright|@license|SPDX-License|sourceMappingURL", re.IGNORECASE)
    files = filter(Path.is_file, ROOT.glob("tier/pages/**/*"))
    assert [file.name for file in files if foreign.search(file.read_text(errors="replace"))] == [], remedy

"""Signed packages, under cosign itself. All signing and verifying happens without a network."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from made import TIME_S, VERSION, Made
from packer import tarball
from packer.cosign import Key
from packer.shell import PACKAGING, ROOT, Refusal, run

# It has a loopback of its own, and its servers end with it.
OFFLINE = ("bwrap", "--dev-bind", "/", "/", "--proc", "/proc", "--unshare-net", "--unshare-pid", "--die-with-parent")
PASSWORD = {"COSIGN_PASSWORD": "right"}


@pytest.fixture(autouse=True)
def cache(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """Keeps cosign's cache out of the home folder."""
    monkeypatch.setenv("TUF_ROOT", str(tmp_path / "cache"))


@pytest.fixture(scope="module")
def keys(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the pairs `ours` and `other`."""
    if not all(map(shutil.which, ("cosign", "bwrap"))):
        pytest.skip("needs cosign and bubblewrap")
    folder = tmp_path_factory.mktemp("keys")
    for name in ("ours", "other"):
        run(*OFFLINE, "cosign", "generate-key-pair", f"--output-key-prefix={name}", folder=folder, env=PASSWORD)
    return folder


@pytest.fixture(scope="module")
def original(programs: Path, keys: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    output = tmp_path_factory.mktemp("signed")
    flags = ("--programs", programs, "--output", output, "--key", "ours.key")
    run(*OFFLINE, ROOT / "package", *flags, folder=keys, env={**PASSWORD, "SOURCE_DATE_EPOCH": str(TIME_S)})
    return output


@pytest.fixture
def signed(original: Path, tmp_path: Path) -> Made:
    """A copy that a test may change."""
    return Made(shutil.copytree(original, tmp_path / "dist"))


def verify_files(signed: Made, key: Path) -> str:
    flags = ("--key", key, "--insecure-ignore-tlog", "--signature", "SHA256SUMS.sig")
    run(*OFFLINE, "cosign", "verify-blob", *flags, "SHA256SUMS", folder=signed.folder)
    return run("sha256sum", "--check", "SHA256SUMS", folder=signed.folder, env={"LC_ALL": "C"})


def unpack_image(signed: Made) -> Path:
    layout = signed.folder / "image"
    layout.mkdir()
    for ending in (".oci.tar", ".oci.sig.tar"):
        run("tar", "-xf", signed.file(ending), "-C", layout)
    return layout


def verify_image(layout: Path, key: Path) -> str:
    return run(*OFFLINE, "cosign", "verify", "--key", key, "--insecure-ignore-tlog", "--local-image", layout)


def signed_digest(verified: str) -> str:
    (claim,) = json.loads(verified)
    return str(claim["critical"]["image"]["docker-manifest-digest"])


def digest(made: Made) -> str:
    return str(json.loads(run("tar", "-xOf", made.file(".oci.tar"), "index.json"))["manifests"][0]["digest"])


def test_the_signed_checksums_cover_every_file(signed: Made, keys: Path) -> None:
    others = sorted(file.name for file in signed.folder.iterdir() if not file.name.startswith("SHA256SUMS"))
    assert verify_files(signed, keys / "ours.pub").splitlines() == [f"{name}: OK" for name in others]


def test_a_changed_file_is_refused_with_its_old_checksum_and_with_its_new_one(signed: Made, keys: Path) -> None:
    file, checksums = signed.file(".oci.tar"), signed.file("SHA256SUMS")
    former = tarball.sha256(file)
    file.write_bytes(file.read_bytes() + b"\0")
    with pytest.raises(Refusal, match="1 computed checksum did NOT match"):
        verify_files(signed, keys / "ours.pub")
    checksums.write_text(checksums.read_text().replace(former, tarball.sha256(file)))
    with pytest.raises(Refusal, match="invalid signature"):
        verify_files(signed, keys / "ours.pub")


def test_the_images_signature_names_its_digest(signed: Made, keys: Path) -> None:
    assert signed_digest(verify_image(unpack_image(signed), keys / "ours.pub")) == digest(signed)


def test_a_changed_image_is_refused(signed: Made, keys: Path) -> None:
    layout, former = unpack_image(signed), digest(signed).removeprefix("sha256:")
    manifest, index = layout / "blobs/sha256" / former, layout / "index.json"
    content = json.loads(manifest.read_text())
    content["layers"][0]["digest"] = f"sha256:{'0' * 64}"
    manifest.write_text(json.dumps(content))
    manifest = manifest.rename(manifest.with_name(tarball.sha256(manifest)))
    index.write_text(index.read_text().replace(former, manifest.name))
    with pytest.raises(Refusal, match="invalid or missing digest in claim"):
        verify_image(layout, keys / "ours.pub")


def test_another_key_is_refused(signed: Made, keys: Path) -> None:
    with pytest.raises(Refusal, match="invalid signature"):
        verify_files(signed, keys / "other.pub")
    with pytest.raises(Refusal, match="invalid signature"):
        verify_image(unpack_image(signed), keys / "other.pub")


_THROUGH_A_REGISTRY = """
docker-registry serve registry.json >registry.log 2>&1 &
curl --silent --retry 30 --retry-delay 1 --retry-connrefused --output /dev/null http://127.0.0.1:5000/v2/
cosign load --dir "$1" "$2"
cosign verify --key "$3" --insecure-ignore-tlog "$2"
"""


@pytest.mark.skipif(not all(map(shutil.which, ("docker-registry", "curl"))), reason="needs docker-registry and curl")
def test_the_signature_holds_in_a_registry_under_another_name(signed: Made, keys: Path, tmp_path: Path) -> None:
    settings = {"version": "0.1", "storage": {"inmemory": {}}, "http": {"addr": "127.0.0.1:5000"}}
    (tmp_path / "registry.json").write_text(json.dumps(settings))
    arguments = (unpack_image(signed), f"127.0.0.1:5000/bought/desk:{VERSION}", keys / "ours.pub")
    verified = run(*OFFLINE, "sh", "-ec", _THROUGH_A_REGISTRY, "sh", *arguments, folder=tmp_path)
    assert signed_digest(verified) == digest(signed)


def test_a_run_without_a_key_says_so_and_gives_the_same_packages_without_signatures(
    signed: Made, original: Path, programs: Path
) -> None:
    line: list[str | Path] = [ROOT / "package", "--programs", programs, "--output", signed.folder]
    variables = {**os.environ, "SOURCE_DATE_EPOCH": str(TIME_S)}
    done = subprocess.run(line, env=variables, capture_output=True, text=True, check=True)
    assert "the packages are unsigned" in done.stderr
    assert list(signed.folder.glob("*.sig*")) == []
    former = (original / "SHA256SUMS").read_text().splitlines()
    assert signed.file("SHA256SUMS").read_text().splitlines() == [line for line in former if ".sig" not in line]


@pytest.mark.usefixtures("programs")
@pytest.mark.parametrize(
    ("key", "password", "message"),
    [
        ("absent.key", "right", "'absent.key' is no file: .*cosign generate-key-pair"),
        ("", "right", "'' is no file"),
        ("ours.key", "wrong", "(?s)set COSIGN_PASSWORD.*decryption failed"),
        ("ours.pub", "right", "(?s)give --key a private key.*PUBLIC KEY"),
    ],
)
def test_a_key_that_cannot_sign_is_refused_first(
    keys: Path, tmp_path: Path, key: str, password: str, message: str
) -> None:
    # The folder has no programs, which would be the next refusal.
    flags = ("--programs", tmp_path, "--output", tmp_path, "--key", key)
    with pytest.raises(Refusal, match=message):
        run(*OFFLINE, ROOT / "package", *flags, folder=keys, env={"COSIGN_PASSWORD": password})


def test_a_key_may_be_a_uri(keys: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SIGNING_KEY", (keys / "ours.key").read_text())
    check = "from packer.cosign import Key; Key.checked('env://SIGNING_KEY')"
    run(*OFFLINE, sys.executable, "-c", check, folder=PACKAGING, env=PASSWORD)


def test_a_missing_cosign_is_refused(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(Refusal, match="cosign is missing: install version"):
        Key.checked("cosign.key")

"""The image's root file system, assembled by the Dockerfile's recipe around the debug build."""

import os
import shutil
import signal
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from stage.image import Container, Image, first_process
from stage.shell import K8S, run, start, until

PROGRAM = Path(os.environ.get("CARGO_TARGET_DIR", K8S.parent / "target")) / "debug/centralita"
BASE_BYTES_MAX = 8 << 20

pytestmark = pytest.mark.skipif(
    not all(map(shutil.which, ("bwrap", "busybox", "dpkg-query"))), reason="needs Debian, bubblewrap and busybox"
)


@pytest.fixture(scope="module")
def image() -> Iterator[Image]:
    # pytest's own folders are closed to the image's user.
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)
        yield Image(PROGRAM, Path(folder, "root"))


def test_the_image_adds_little_to_the_program(image: Image) -> None:
    files = [path for path in image.root.rglob("*") if path.is_file() and path.name != "centralita"]
    assert sum(path.lstat().st_size for path in files) < BASE_BYTES_MAX


def test_the_entry_point_serves_without_root_and_stops_on_sigterm(image: Image, tmp_path: Path) -> None:
    container, log = Container(image, options=["--unshare-net"]), tmp_path / "log"
    container.mount(image.root / "var/lib/centralita", "/var/lib/centralita")
    sandbox = start(log, *container.line(*image.entry_point, *image.arguments))
    try:
        until("the node serves", lambda: sandbox.poll() is not None or '"ready":true' in log.read_text(), 120)
        assert sandbox.poll() is None, log.read_text()
        node = first_process(sandbox)
        status = dict(line.split(":", 1) for line in Path(f"/proc/{node}/status").read_text().splitlines())
        assert "0" not in [image.user, *status["Uid"].split()]
        assert int(status["CapEff"], 16) == 0
        if os.geteuid() == 0:
            inside = ("nsenter", f"--target={node}", "--net", *Container(image).line(*image.entry_point))
            assert "acct_1" in run(*inside, "ctl", "create", "account", "Acme")
        os.kill(node, signal.SIGTERM)
        assert sandbox.wait(120) == 0, log.read_text()
    finally:
        sandbox.kill()

"""The Compose file's own scripts, commands and variables, around the debug build."""

import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from composition import POSTGRES_PATH, SERVICES, Composition
from made import DEBUG_PROGRAM, VERSION
from stage.shell import Failed


@pytest.fixture
def composition() -> Iterator[Composition]:
    tools = ("bwrap", "busybox", "curl", "dpkg-query", "ip", "initdb")
    if os.geteuid() != 0 or not all(shutil.which(tool, path=POSTGRES_PATH) for tool in tools):
        pytest.skip("needs root, Debian, bubblewrap, busybox, curl, iproute2 and PostgreSQL")
    # pytest's own folders are closed to the image's user.
    with tempfile.TemporaryDirectory() as folder, ExitStack() as cleanup:
        Path(folder).chmod(0o755)
        yield Composition(DEBUG_PROGRAM, Path(folder), cleanup)


def test_it_names_this_version_and_publishes_only_the_pages_and_the_audio_on_loopback() -> None:
    assert {service["image"] for name, service in SERVICES.items() if name != "postgres"} == {f"centralita:{VERSION}"}
    assert [port for service in SERVICES.values() for port in service.get("ports", [])] == [
        "127.0.0.1:7480:7480",
        "127.0.0.1:7491:7491",
        "127.0.0.1:7491:7491/udp",
        "127.0.0.1:20000-20059:20000-20059/udp",
    ]


def test_a_first_start_gives_a_closed_cluster_and_a_link_and_a_second_keeps_the_keys(composition: Composition) -> None:
    composition.once("keys")
    composition.start_postgres()
    composition.start("node1", "node2", "node3", "media")
    composition.start("web")

    link = composition.once("link", "Acme")
    assert re.fullmatch(r"https://127\.0\.0\.1:7480/sign-in#\S{20,}\n", link)
    assert "<html" in composition.page(link.strip())
    cluster = composition.once("ctl", "cluster")
    assert all(f"node{number}:7400" in cluster for number in (1, 2, 3)), cluster
    with pytest.raises(Failed, match="token"):
        composition.execute("web", "centralita", "ctl", "list", "accounts")
    for volume in ("node-keys", "web-keys", "media-keys", "database-keys"):
        assert {"ca.key", "operator.key"}.isdisjoint(file.name for file in composition.volume(volume).iterdir())

    def keys() -> dict[str, bytes]:
        return {file.name: file.read_bytes() for file in composition.volume("authority").iterdir()}

    former = keys()
    composition.stop("web")
    composition.once("keys")
    composition.start("web")
    renewed = {name for name, content in keys().items() if content != former[name]}
    assert renewed == {"node.crt", "node.key", "web.crt", "web.key", "media.crt", "media.key"}
    assert composition.once("link") != link
    assert re.findall(r"acct_\d+", composition.once("ctl", "list", "accounts")) == ["acct_1"]
    assert [name for name in composition.servers if "ERROR" in composition.log(name).read_text()] == []

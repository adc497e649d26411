import io
import os
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest

from driver import system
from driver.provide import provide
from driver.sources import Peer
from driver.tests.workspace import write
from driver.tool import Tool


def program(path: Path, script: str) -> None:
    write(path, f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


@dataclass
class Shelf:
    """A source of the program `widget`."""

    version: int | None

    def fetch(self, folder: Path) -> Path | None:
        if self.version is None:
            return None
        program(folder / "widget", f"echo v{self.version}.0")
        return folder


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.fixture
def calls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The path holds only a shell, and system commands that note their calls in this file."""
    calls = tmp_path / "calls"
    write(calls, "")
    for name in ("apt-get", "service", "update-rc.d", "sudo"):
        program(tmp_path / "system" / name, f'echo {name} "$@" >> {calls}')
    (tmp_path / "system/sh").symlink_to("/bin/sh")
    monkeypatch.setenv("PATH", f"{tmp_path}/tools/bin:{tmp_path}/system")
    monkeypatch.setattr(system, "SERVICES", tmp_path / "services")
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    return calls


def test_the_first_source_with_a_recent_version_serves(calls: Path, tmp_path: Path) -> None:
    tool = Tool("Widget", ["widget"], [Shelf(None), Shelf(18), Shelf(22), Shelf(24)], apt="widget", major_min=20)
    assert provide([tool], tmp_path / "tools") == []
    assert "v22" in (tmp_path / "tools/bin/widget").read_text()
    assert calls.read_text() == ""


@pytest.mark.parametrize("may_mount", [True, False])
def test_a_peer_runs_the_present_script_if_root_may_mount(calls: Path, tmp_path: Path, may_mount: bool) -> None:
    program(tmp_path / "system/unshare", f"exit {0 if may_mount else 1}")
    (tmp_path / "system/python3").symlink_to(sys.executable)
    script = tmp_path / "a script.py"
    tool = Tool("Widget", ["widget"], [Peer("widget", script, ["server", "library"])])
    assert provide([tool], tmp_path / "tools") == ([] if may_mount else [tool])
    assert ("apt-get download -qq server library" in calls.read_text()) == may_mount
    if may_mount:
        write(script, "import sys; print(*sys.argv[1:])")
        assert subprocess.check_output(["widget", "stop"], text=True) == f"--programs {tmp_path}/tools/widget stop\n"


def test_root_installs_a_server_and_stops_only_a_new_service(calls: Path, tmp_path: Path) -> None:
    server = Tool("Widget", ["widget"], [Shelf(1)], apt="widget", service="widgetd", refuses_root=True)
    other = Tool("Other", ["other"], apt="other", service="otherd")
    write(tmp_path / "services/otherd", "")
    provide([server, other], tmp_path / "tools")
    _update, install, *rest = calls.read_text().splitlines()
    assert install.startswith("apt-get install") and install.endswith(" widget other")
    assert rest == ["service widgetd stop", "update-rc.d widgetd disable"]


@pytest.mark.parametrize(
    ("stdin", "installs"), [(Terminal("y\n"), True), (Terminal("\n"), False), (io.StringIO("y\n"), False)]
)
def test_a_user_is_asked_at_a_terminal(
    calls: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, stdin: io.StringIO, installs: bool
) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    monkeypatch.setattr(sys, "stdin", stdin)
    tool = Tool("Widget", ["widget"], apt="widget")
    assert provide([tool], tmp_path / "tools") == [tool]
    assert calls.read_text().startswith("sudo sh -c apt-get update") == installs


@pytest.mark.usefixtures("calls")
def test_the_remedy_is_one_line_for_all_tools() -> None:
    remedy = system.remedy([Tool("A", ["a"], apt="a"), Tool("B", ["b"], by_hand="get b"), Tool("C", ["c"], apt="c")])
    assert remedy.startswith("sudo sh -c 'apt-get update")
    assert remedy.endswith(" a c'; get b")

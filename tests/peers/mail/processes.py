"""The servers' processes, which outlive the command that starts them."""

import json
import os
import signal
import subprocess
import time
from contextlib import suppress
from dataclasses import astuple, dataclass
from pathlib import Path

# Places in /proc/PID/stat, after the name.
STATE, PARENT, STARTED = 0, 1, 19
STOP_WAIT_S = 3
ENV = {"PATH": "/usr/sbin:/usr/bin:/bin", "DOVECOT_HOSTNAME": "mail", "DOVECOT_HOSTDOMAIN": "mail.centre.test"}


@dataclass(frozen=True)
class Process:
    pid: int
    # It tells the process from a later one with the same id.
    started: int | None

    @classmethod
    def of(cls, pid: int) -> "Process":
        return cls(pid, _stat(pid, STARTED))

    def is_running(self) -> bool:
        return self.started is not None and _stat(self.pid, STARTED) == self.started


def _stat(pid: int, place: int) -> int | None:
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return None
    return None if fields[STATE] == "Z" else int(fields[place])


def launch(home: Path, commands: list[list[str]]) -> list[Process]:
    with (home / "start.log").open("w") as log:
        children = [
            subprocess.Popen(line, env=ENV, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
            for line in commands
        ]
    launched = [Process.of(child.pid) for child in children]
    (home / "pids.json").write_text(json.dumps([astuple(process) for process in launched]))
    return launched


def running(home: Path) -> list[Process]:
    noted = json.loads((home / "pids.json").read_text()) if (home / "pids.json").exists() else []
    return [process for fields in noted if (process := Process(*fields)).is_running()]


def stop(home: Path) -> None:
    """With their children: Dovecot would let open connections go on."""
    parents = {process.pid for process in running(home)}
    pids = [int(path.name) for path in Path("/proc").glob("[0-9]*")]
    ours = [Process.of(pid) for pid in pids if pid in parents or _stat(pid, PARENT) in parents]
    for number in (signal.SIGTERM, signal.SIGKILL):
        for process in filter(Process.is_running, ours):
            with suppress(ProcessLookupError):
                os.kill(process.pid, number)
        end = time.monotonic() + STOP_WAIT_S
        while time.monotonic() < end and any(map(Process.is_running, ours)):
            time.sleep(0.05)

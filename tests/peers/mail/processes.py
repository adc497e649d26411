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
STATE, SESSION, STARTED = 0, 3, 19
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


def _members(sessions: set[int]) -> set[int]:
    pids = [int(path.name) for path in Path("/proc").glob("[0-9]*")]
    return {pid for pid in pids if _stat(pid, SESSION) in sessions}


def stop(home: Path) -> None:
    """With their children, also those that start meanwhile: Dovecot's would keep its connections and ports."""
    sessions = {process.pid for process in running(home)}
    for number in (signal.SIGTERM, signal.SIGKILL):
        signalled: set[int] = set()
        end = time.monotonic() + STOP_WAIT_S
        while time.monotonic() < end and (members := _members(sessions)):
            for pid in members - signalled:
                with suppress(ProcessLookupError):
                    os.kill(pid, number)
            signalled |= members
            time.sleep(0.05)

"""Commands, waits and progress lines."""

import subprocess
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

Json = dict[str, Any]
K8S = Path(__file__).resolve().parent.parent

_begun = time.monotonic()
_faults: list[Exception] = []


class Failed(Exception):
    """A command or an expectation has failed."""


def run(*command: str | Path, stdin: str = "") -> str:
    done = subprocess.run(command, input=stdin, capture_output=True, text=True, timeout=600)
    if done.returncode:
        name = " ".join(map(str, command[:4]))
        raise Failed(f"{name} ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}")
    return done.stdout


def start(log: Path, *command: str | Path) -> subprocess.Popen[bytes]:
    with log.open("ab") as out:
        return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=out, stderr=out)


def say(text: str) -> None:
    print(f"{time.monotonic() - _begun:5.0f} s  {text}", flush=True)


def background(work: Callable[[], object]) -> threading.Thread:
    """Starts a thread whose failure is raised by the next `until`."""

    def guarded() -> None:
        try:
            work()
        except Exception as fault:
            _faults.append(fault)

    thread = threading.Thread(target=guarded, daemon=True)
    thread.start()
    return thread


def until(what: str, holds: Callable[[], object], seconds: int = 600) -> None:
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        held = holds()
        if _faults:
            raise _faults[0]
        if held:
            return say(what)
        time.sleep(0.5)
    raise Failed(f"not within {seconds} s: {what}")


def succeeds(attempt: Callable[[], object]) -> bool:
    try:
        attempt()
    except (Failed, OSError):
        return False
    return True

"""The build cache: one folder outside the clone, with a mirror of it in which the tests run."""

import fcntl
import os
import shutil
import time
from pathlib import Path

from . import console
from .checkout import Refusal
from .mirror import mirror

SIZE_BYTES_MAX = 16 << 30
LOCK_WAIT_S = 30 * 60
# File systems and clocks differ a little.
FUTURE_S_MAX = 5


def default_folder() -> Path:
    if chosen := os.environ.get("CENTRALITA_CACHE"):
        return Path(chosen).resolve()
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "centralita-ci").resolve()


class Cache:
    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._discarded = folder / "centralita-discarded"
        self.tree = folder / "centralita-mirror"

    def lock(self, wait_s: float = LOCK_WAIT_S) -> int:
        """The lock is held until the descriptor closes: through `exec`, and not beyond a kill."""
        self._folder.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(self._folder / "lock", os.O_CREAT | os.O_RDWR)
        os.set_inheritable(descriptor, True)
        end = time.monotonic() + wait_s
        if not _takes_lock(descriptor):
            console.step(f"cache: waiting for another run in {self._folder}")
        while not _takes_lock(descriptor):
            if time.monotonic() >= end:
                os.close(descriptor)
                raise Refusal(f"another run holds {self._folder}: end it, or name another folder in CENTRALITA_CACHE")
            time.sleep(1)
        return descriptor

    def refresh(self, clone: Path, size_bytes_max: int = SIZE_BYTES_MAX) -> None:
        if self._folder.is_relative_to(clone) or clone.is_relative_to(self.tree):
            raise Refusal(f"{self._folder} overlaps the clone: name another folder in CENTRALITA_CACHE")
        shutil.rmtree(self._discarded, ignore_errors=True)
        if fault := self._fault(size_bytes_max):
            console.step(f"cache: emptied, since {fault}")
            # The move is one step, so a kill leaves no half of a tree in use.
            self.tree.rename(self._discarded)
            shutil.rmtree(self._discarded, ignore_errors=True)
        console.step(f"cache: {mirror(clone, self.tree)} files written to {self.tree}")

    def _fault(self, size_bytes_max: int) -> str | None:
        # By inode, since cargo links its programs.
        files = {}
        for folder, _, names in os.walk(self.tree):
            for name in names:
                status = os.lstat(os.path.join(folder, name))
                files[status.st_ino] = status
        if sum(status.st_size for status in files.values()) > size_bytes_max:
            return f"it outgrew {size_bytes_max >> 30} GiB"
        # Cargo would take a build from the future for newer than any change.
        if any(status.st_ctime > time.time() + FUTURE_S_MAX for status in files.values()):
            return "the clock went back"
        return None


def _takes_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True

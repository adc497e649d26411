"""Long suites, and the record of each one's last whole pass."""

import json
import subprocess
import threading
from dataclasses import asdict, dataclass
from pathlib import Path

from . import console
from .checkout import ROOT, Refusal
from .coverage import Coverage
from .phase import Phase, slug
from .schedule import Result
from .tally import Tally, skipped

# The keys with which the suites passed in the last release.
RELEASED_KEYS = ROOT / "tests/released-suites.json"
UNCHANGED = "is unchanged since it passed"


@dataclass(frozen=True, eq=False)
class Suite:
    name: str
    phases: list[Phase]
    covers: Coverage

    def key(self, root: Path = ROOT) -> str | None:
        """Without a key, the suite runs and leaves no record."""
        try:
            return self.covers.key([command.arguments for phase in self.phases for command in phase.commands], root)
        except (Refusal, OSError, subprocess.TimeoutExpired) as error:
            console.show(f"{self.name}: its coverage is unknown: {error}")
            return None


@dataclass(frozen=True)
class Record:
    key: str
    passed: int


@dataclass(frozen=True)
class Released:
    release: str
    # By the suite's name.
    keys: dict[str, str | None]


class Records:
    def __init__(self, folder: Path, released_keys: Path = RELEASED_KEYS) -> None:
        self._folder = folder
        self._released = Released(**json.loads(released_keys.read_text()))
        self._running: dict[Suite, str | None] = {}
        self._lock = threading.Lock()

    def begin(self, suite: Suite, again: bool) -> Tally | None:
        """The tally of a suite that need not run. Any other loses its record until it has passed."""
        key = suite.key()
        record = self._read(suite)
        if record and record.key == key and not again:
            return skipped(f"'{suite.name}' {UNCHANGED}", record.passed)
        if key and key == self._released.keys.get(suite.name) and not again:
            return skipped(f"'{suite.name}' {UNCHANGED} in release {self._released.release}")
        self._file(suite).unlink(missing_ok=True)
        self._running[suite] = key
        return None

    def note(self, results: dict[Phase, Result]) -> None:
        """Records each suite as soon as it has ended, so that a killed run keeps its passes."""
        with self._lock:
            ended = [suite for suite in self._running if all(phase in results for phase in suite.phases)]
            keys = {suite: self._running.pop(suite) for suite in ended}
        for suite, key in keys.items():
            own = [results[phase] for phase in suite.phases]
            if not all(result.whole for result in own):
                console.show(f"{suite.name}: no record, since a part failed or was skipped")
            elif key is None or key != suite.key():
                console.show(f"{suite.name}: no record, since its coverage is unknown or changed during the run")
            else:
                self._write(suite, Record(key, passed=sum(result.tally.passed for result in own)))

    def _file(self, suite: Suite) -> Path:
        return self._folder / f"{slug(suite.name)}.json"

    def _read(self, suite: Suite) -> Record | None:
        """A file that a kill has torn is no record."""
        try:
            return Record(**json.loads(self._file(suite).read_text()))
        except (OSError, ValueError, TypeError):
            return None

    def _write(self, suite: Suite, record: Record) -> None:
        self._folder.mkdir(parents=True, exist_ok=True)
        self._file(suite).write_text(json.dumps(asdict(record)))

"""Counts of tests, and the last line of a run."""

from collections import Counter
from dataclasses import dataclass, field


@dataclass
class Tally:
    passed: int = 0
    failed: int = 0
    # By reason.
    skipped: Counter[str] = field(default_factory=Counter)

    def __add__(self, other: "Tally") -> "Tally":
        return Tally(self.passed + other.passed, self.failed + other.failed, self.skipped + other.skipped)

    @property
    def total(self) -> int:
        return self.passed + self.failed + self.skipped.total()

    def line(self, failures: list[str] | None = None) -> str:
        reasons = [f"{count}: {reason}" for reason, count in self.skipped.most_common()]
        failed = f"{self.failed} failed{_bracketed(failures or [])}"
        skipped = f"{self.skipped.total()} skipped{_bracketed(reasons)}"
        return f"{self.passed} passed, {failed}, {skipped}"


def skipped(reason: str, count: int = 1) -> Tally:
    return Tally(skipped=Counter({reason: count}))


def _bracketed(items: list[str]) -> str:
    return f" ({'; '.join(items)})" if items else ""

"""The long suites. Each runs only when its coverage has changed since it last passed."""

from collections.abc import Sequence
from dataclasses import dataclass

from . import simulator, tools
from .builds import BUILD, BUILT, TESTED_PACKAGES, nextest
from .coverage import Coverage, Target
from .phase import Lane
from .records import Suite
from .tool import Tool


@dataclass(frozen=True)
class LongTests:
    """Tests of one Rust test program. The other fields are those of `Coverage` and `Phase`."""

    name: str
    target: Target
    # The beginning of the tests' names.
    prefix: str
    files: Sequence[str] = ()
    data: Sequence[str] = ()
    versions: Sequence[str] = ()
    uses: Sequence[Tool] = ()
    lane: Lane = Lane.MAIN

    @property
    def filter(self) -> str:
        return f"(binary_id(={self.target.package}::{self.target.name}) & test(/^{self.prefix}/))"

    def suite(self) -> Suite:
        phase = nextest(self.name, self.filter, BUILT, after=[BUILD], uses=[*self.uses], lane=self.lane)
        covers = Coverage(["test", *TESTED_PACKAGES], self.target, [*self.files], [*self.data], [*self.versions])
        return Suite(self.name, [phase], covers)


NODE_TESTS = Target("centralita-node", "all")

LONG_TESTS = [
    LongTests("real day", NODE_TESTS, "demo::a_real_day_", data=["bank-1999-02-01_14.csv"], lane=Lane.WAITING),
    LongTests("simulated days", Target("centralita-simulator", "erlang"), "a_short_run_agrees_with_every_row"),
    LongTests(
        "alerts in Prometheus",
        NODE_TESTS,
        "monitoring::alerts::prometheus_",
        files=["monitoring"],
        versions=["prometheus --version", "faketime --version"],
        uses=[tools.PROMETHEUS, tools.FAKETIME, tools.CURL],
    ),
]

SIMULATOR = Suite("cluster simulator", simulator.PHASES, Coverage(["build", "--all-targets", *simulator.OPTIONS]))

SUITES = [*(tests.suite() for tests in LONG_TESTS), SIMULATOR]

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
    # The beginning of the tests' names, as a regular expression.
    prefix: str
    files: Sequence[str] = ()
    data: Sequence[str] = ()
    versions: Sequence[str] = ()
    unused: Sequence[str] = ()
    uses: Sequence[Tool] = ()
    lane: Lane = Lane.MAIN

    @property
    def filter(self) -> str:
        return f"(binary_id(={self.target.package}::{self.target.name}) & test(/^{self.prefix}/))"

    def suite(self) -> Suite:
        phase = nextest(self.name, self.filter, BUILT, after=[BUILD], uses=[*self.uses], lane=self.lane)
        build = ["test", *TESTED_PACKAGES]
        covers = Coverage(build, self.target, [*self.files], [*self.data], [*self.versions], [*self.unused])
        return Suite(self.name, [phase], covers)


NODE_TESTS = Target("centralita-node", "all")
TIER = [
    "centralita-store",
    "centralita-outside",
    "centralita-channels",
    "centralita-flows",
    "centralita-csv-reader",
    "centralita-bots",
    "centralita-automations",
    "centralita-voice",
    "centralita-audio",
    "centralita-media",
    "centralita-knowledge",
    "centralita-articles",
    "centralita-planning",
    "centralita-reports",
    "centralita-workforce",
    "centralita-texts",
    "centralita-messages",
    "centralita-manual",
    "centralita-web",
]
# The slow modules of `node/tests` that start nodes, and no tier.
CLUSTER_MODULES = [
    *("backup", "bootstrap", "consult", "crash", "ctl", "drain", "hours", "moves", "offer_rate"),
    *("policies", "presence", "quorum", "replicas", "settings", "single_node", "skills", "snapshot"),
    *("three_nodes", "upgrade", "waits", "zones"),
]

CLUSTER_TESTS = LongTests(
    "cluster processes",
    NODE_TESTS,
    f"({'|'.join(CLUSTER_MODULES)})::",
    unused=TIER,
    uses=[tools.CURL, tools.OPENSSL],
)
_DEEP_TESTS = [
    LongTests(
        "real day", NODE_TESTS, "demo::a_real_day_", data=["bank-1999-02-01_14.csv"], unused=TIER, lane=Lane.WAITING
    ),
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

LONG_TESTS = [CLUSTER_TESTS, *_DEEP_TESTS]

CLUSTER = CLUSTER_TESTS.suite()
SIMULATOR = Suite(
    "cluster simulator",
    simulator.PHASES,
    # The manifest has the settings of its lints.
    Coverage(["build", "--all-targets", *simulator.OPTIONS], files=["simulator/cluster/Cargo.toml"]),
)

SUITES = [CLUSTER, *(tests.suite() for tests in _DEEP_TESTS), SIMULATOR]

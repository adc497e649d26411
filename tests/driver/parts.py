"""The parts that `./test` takes as arguments."""

from dataclasses import dataclass, field

from . import builds, checks, extras, simulator, suites, upgrades
from .phase import Phase
from .records import Suite
from .web import phases as web


@dataclass(frozen=True)
class Part:
    about: str
    phases: list[Phase]
    suites: list[Suite] = field(default_factory=list)
    # Its suites run in spite of their records.
    again: bool = False


_PACKAGES = [builds.VENV_TOOLS, builds.PYTHON_TOOLS, builds.NODE_MODULES]
_PYTHON_LINTS = [checks.K8S_LINTS, checks.PACKAGING_LINTS, checks.DRIVER_LINTS]
# A matter of seconds, so they come first.
_BRIEF = [checks.FORMAT, checks.FEATURES, checks.LICENCES, checks.MANUAL, checks.WEB_LINTS, *_PYTHON_LINTS]
_LINTS = [*_PACKAGES, *_BRIEF, checks.CLIPPY, checks.DRIVER_TESTS]
_WEB_TESTS = [web.STATEMENT_BUDGET, web.ALL]
_SUITES = [*suites.SUITES, upgrades.FROM_LATEST]

PARTS = {
    "change": Part(
        "lints, Rust tests, tests through the API, and a story for each main screen (the default)",
        [*_LINTS, checks.RUST_TESTS, web.CHANGE],
        suites.CLUSTER,
    ),
    "all": Part(
        "also all other web tests, the chart, the packages and the long suites, as in CI",
        [simulator.MANIFEST_CHECKS, *_LINTS, checks.RUST_TESTS, checks.K8S_TESTS, checks.PACKAGING_TESTS, *_WEB_TESTS],
        _SUITES,
    ),
    "deep": Part("the long suites that have changed since they passed", [simulator.MANIFEST_CHECKS], _SUITES),
    "quick": Part("the Rust tests", [checks.RUST_TESTS], suites.CLUSTER),
    "web": Part("the web tier: lints and types of the pages, browsers, apps, kills", [checks.WEB_LINTS, *_WEB_TESTS]),
    "coverage": Part("the web tests, and whether they still reach what tests/coverage lists", [web.COVERAGE]),
    "faults": Part("whether the tests catch the faults in tests/faults", [extras.FAULTS]),
    "mail": Part("e-mail, against Postfix and Dovecot, with 1,000 e-mails under kills; all has 500", [web.MAIL]),
    "messaging": Part(
        "SMS, WhatsApp and Messenger, against stand-ins, with 2,000 webhooks under kills; all has 1,000",
        [checks.MESSAGING_FORMATS, web.MESSAGING],
    ),
    "flows": Part("flows, with 10,000 conversations under kills; all has 120", [checks.FLOWS_CORE, web.FLOWS]),
    "automations": Part(
        "automations, against stand-ins, with 2,000 conversations under kills; all has 30",
        [checks.AUTOMATIONS_CORE, web.AUTOMATIONS],
    ),
    "crashes": Part(
        "200 conversations under kills, 50 crashes of the database, and each commit lost in turn; all has samples",
        [web.CRASHES, web.DATABASE_CRASHES, web.LOST_COMMITS],
    ),
    "rate-limits": Part("a backlog of 2,000 tickets and 2,000 mails; all has 105", [web.RATE_LIMITS]),
    "scim": Part(
        "provisioning, with two outside suites and requests as of Entra ID and Okta; a part of web", [web.SCIM]
    ),
    "voice": Part(
        "calls, with real phones and an exchange, and 1,000 of them by sipp; all has 20",
        [checks.VOICE_CORE, web.VOICE, extras.LONG_VOICE_TESTS],
    ),
    "manual": Part("builds the manual into target/manual, and checks its links", [checks.MANUAL]),
    "k8s": Part("the chart, the manifests and the image", [checks.K8S_LINTS, checks.K8S_TESTS]),
    "packages": Part("what ./package makes, and the Compose file", [checks.PACKAGING_LINTS, checks.PACKAGING_TESTS]),
    "sim": Part("the cluster simulator, changed or not", [simulator.MANIFEST_CHECKS], [suites.SIMULATOR], again=True),
    "brief": Part("the checks that compile nothing", [simulator.MANIFEST_CHECKS, *_BRIEF, checks.DRIVER_TESTS]),
    "features": Part("whether a build with `--profile test` shares the tests' dependencies", [checks.FEATURES]),
    "stores": Part("backups in object stores, against an S3 server; a part of change", [checks.STORES_TESTS]),
    "citus": Part("the web tier's tests on distributed stores, in the cluster that CITUS names", web.CITUS),
    "bots": Part("a conversation with a real llama.cpp server: downloads of 1.2 GB", [extras.BOTS]),
    "upgrade": Part("upgrades from the releases, which are built from the history", upgrades.FROM_ALL),
}

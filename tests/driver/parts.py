"""The parts that `./test` takes as arguments."""

from dataclasses import dataclass, field

from . import builds, checks, extras, simulator, suites, upgrades
from .phase import Phase
from .records import Suite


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
_WEB_TESTS = [checks.STATEMENT_BUDGET, checks.CHANNEL_TESTS, checks.WEB_TESTS]
_TESTS = [checks.RUST_TESTS, *_WEB_TESTS, checks.K8S_TESTS, checks.PACKAGING_TESTS, checks.DRIVER_TESTS]
_CHANGE = [*_PACKAGES, *_BRIEF, checks.CLIPPY, *_TESTS]

PARTS = {
    "change": Part("the checks of a change: format, lints, licences, tests (the default)", _CHANGE, [suites.CLUSTER]),
    "deep": Part("the long suites that have changed since they passed", [simulator.MANIFEST_CHECKS], suites.SUITES),
    "all": Part(
        "change, deep and the upgrade from the last release, as in CI",
        [simulator.MANIFEST_CHECKS, *_CHANGE, upgrades.FROM_LATEST],
        suites.SUITES,
    ),
    "quick": Part("the Rust tests", [checks.RUST_TESTS], [suites.CLUSTER]),
    "web": Part("the web tier: lints and types of the pages, browsers, apps, kills", [checks.WEB_LINTS, *_WEB_TESTS]),
    "mail": Part("e-mail, against Postfix and Dovecot; a part of web", [checks.MAIL_TESTS]),
    "messaging": Part(
        "SMS, WhatsApp and Messenger, against stand-ins; a part of change",
        [checks.MESSAGING_FORMATS, checks.MESSAGING_TESTS],
    ),
    "flows": Part(
        "flows, with 10,000 conversations under kills; change has 240", [checks.FLOWS_CORE, checks.FLOWS_TESTS]
    ),
    "automations": Part(
        "automations, against stand-ins, with 2,000 conversations under kills; change has 60",
        [checks.AUTOMATIONS_CORE, checks.AUTOMATIONS_TESTS],
    ),
    "rate-limits": Part("a backlog of 2,000 tickets and 2,000 mails; change has 105", [checks.RATE_LIMITS_TESTS]),
    "scim": Part(
        "provisioning, with two outside suites and requests as of Entra ID and Okta; a part of web", [checks.SCIM_TESTS]
    ),
    "voice": Part(
        "calls, with real phones and an exchange, and 1,000 of them by sipp; change has 40",
        [checks.VOICE_CORE, checks.VOICE_TESTS, extras.LONG_VOICE_TESTS],
    ),
    "manual": Part("builds the manual into target/manual, and checks its links", [checks.MANUAL]),
    "k8s": Part("the chart, the manifests and the image", [checks.K8S_LINTS, checks.K8S_TESTS]),
    "packages": Part("what ./package makes, and the Compose file", [checks.PACKAGING_LINTS, checks.PACKAGING_TESTS]),
    "sim": Part("the cluster simulator, changed or not", [simulator.MANIFEST_CHECKS], [suites.SIMULATOR], again=True),
    "brief": Part("the checks that compile nothing", [simulator.MANIFEST_CHECKS, *_BRIEF, checks.DRIVER_TESTS]),
    "features": Part("whether a build with `--profile test` shares the tests' dependencies", [checks.FEATURES]),
    "stores": Part("backups in object stores, against an S3 server; a part of change", [checks.STORES_TESTS]),
    "citus": Part("the web tier's tests on distributed stores, in the cluster that CITUS names", [checks.CITUS_TESTS]),
    "bots": Part("a conversation with a real llama.cpp server: downloads of 1.2 GB", [extras.BOTS]),
    "upgrade": Part("upgrades from the releases, which are built from the history", upgrades.FROM_ALL),
}

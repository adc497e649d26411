"""The phases that judge every change."""

import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from . import runners, tools
from .builds import BUILD, BUILT, NODE_MODULES, OBJECT_STORE, PYTHON_TOOLS, S3_SERVER, VENV_TOOLS, nextest, pytest
from .checkout import ROOT
from .phase import Command, Lane, Phase, command
from .suites import LONG_TESTS


def _tier_files(pattern: str) -> list[Path]:
    """Files under tier/tests. No match is an error, because `node --test` would then choose its own files."""
    files = sorted((ROOT / "tier/tests").glob(pattern))
    if not files:
        raise FileNotFoundError(f"nothing matches tier/tests/{pattern}: correct the pattern in {__file__}")
    return files


FORMAT = Phase(
    "format", [command("cargo fmt --all --check"), command("cargo fmt --check --manifest-path tests/fuzz/Cargo.toml")]
)
FEATURES = Phase("shared features", [Command([sys.executable, "-m", "driver.features"], ROOT / "tests")])
LICENCES = Phase(
    "licences and banned crates",
    [command("cargo deny --log-level error check bans licenses sources")],
    after=[VENV_TOOLS],
)
MANUAL = Phase(
    "manual: site and links",
    [command("mdbook build docs"), Command([sys.executable, "-m", "driver.site_links"], ROOT / "tests")],
    needs=[tools.MDBOOK],
)
# After the build, whose macros and build scripts it shares.
CLIPPY = Phase(
    "lints",
    [
        command(f"cargo clippy --workspace --all-targets --locked {OBJECT_STORE} -- -D warnings"),
        # The program without object stores, as `cargo run` builds it.
        command("cargo clippy --locked -- -D warnings"),
    ],
    Lane.LINTS,
    [BUILD],
)

RUST_TESTS = nextest(
    "Rust tests",
    f"not ({' + '.join(tests.filter for tests in LONG_TESTS)})",
    BUILT,
    after=[BUILD, S3_SERVER],
    uses=[tools.POSTGRESQL, tools.REDIS, tools.PROMETHEUS, tools.CURL, tools.OPENSSL, *tools.CLIENT_GENERATORS],
    counts_ignored=True,
)
STORES_TESTS = nextest(
    "object stores: tests", "test(backup::) + test(object_store::)", BUILT, after=[BUILD, S3_SERVER], uses=[]
)

# Biome's settings in tier/ reach no file outside it.
_BIOME = "../tier/node_modules/.bin/biome ci --error-on-warnings --indent-style=space --line-width=120"
WEB_LINTS = Phase(
    "web: lints and types",
    [
        command("npm --prefix tier run --silent check"),
        command(_BIOME, "mail.mjs", "webhooks.mjs", "flows.mjs", "centre", folder=ROOT / "benches"),
    ],
    after=[NODE_MODULES],
)
_WEB_FILES = [
    *_tier_files("*/*.test.js"),
    *_tier_files("bots/knowledge/*.test.js"),
    *_tier_files("reports/planning/*.test.js"),
]
# The web tests run as two phases of similar length. As one command, they would reach the time limit for a hang.
_CHANNEL_FOLDERS = ["bots", "calls", "channels", "flows", "limits", "mail", "messaging", "voice", "widget"]
_CHANNEL_FILES = [file for file in _WEB_FILES if file.relative_to(ROOT / "tier/tests").parts[0] in _CHANNEL_FOLDERS]
_OTHER_FILES = [file for file in _WEB_FILES if file not in _CHANNEL_FILES]


def _web_tests(files: Sequence[Path]) -> Command:
    return command("node --test --test-concurrency=3 --test-reporter=spec", *files, folder=ROOT / "tier")


WEB_TESTS = Phase(
    "web: other tests",
    [_web_tests(_OTHER_FILES)],
    after=[NODE_MODULES, BUILD],
    tools=[
        *(tools.CHROMIUM, tools.FIREFOX, tools.POSTGRESQL, tools.PGBOUNCER, tools.MINIO, tools.MAIL_SERVER),
        *(tools.OPENSSL, tools.CURL, tools.PROCPS, tools.FAKETIME, tools.PHONES, tools.IPROUTE, tools.OATHTOOL),
    ],
    count=runners.node,
    is_late=True,
)
CHANNEL_TESTS = replace(WEB_TESTS, name="web: channel tests", commands=[_web_tests(_CHANNEL_FILES)])
# It runs alone. Other tests would slow its messages below the budget's rate, while the upkeep per second stays.
STATEMENT_BUDGET = replace(
    WEB_TESTS,
    name="web: statement budget",
    commands=[
        command("node --test --test-reporter=spec", *_tier_files("store/budget/*.test.js"), folder=ROOT / "tier")
    ],
    tools=[tools.POSTGRESQL],
)
CITUS_TESTS = replace(
    WEB_TESTS,
    name="Citus: tests",
    commands=[
        command("node tests/store/citus/check-address.js", folder=ROOT / "tier"),
        _web_tests(_tier_files("store/citus/*.test.js")),
        _web_tests(_CHANNEL_FILES),
        _web_tests(_OTHER_FILES),
    ],
)
_MAIL_FILES = _tier_files("mail/*.test.js")
MAIL_TESTS = Phase(
    "mail: tests",
    [command("node --test --test-concurrency=2 --test-reporter=spec", *_MAIL_FILES, folder=ROOT / "tier")],
    after=[NODE_MODULES, BUILD],
    tools=[tools.MAIL_SERVER, tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.PROCPS],
    count=runners.node,
)
_MESSAGING_FILES = _tier_files("messaging/*.test.js")
MESSAGING_FORMATS = nextest("messaging: formats", "binary(messaging)", BUILT, after=[BUILD], uses=[])
MESSAGING_TESTS = Phase(
    "messaging: tests",
    [command("node --test --test-concurrency=2 --test-reporter=spec", *_MESSAGING_FILES, folder=ROOT / "tier")],
    after=[NODE_MODULES, BUILD],
    tools=[tools.MAIL_SERVER, tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.PROCPS],
    count=runners.node,
)
_FLOWS_FILES = _tier_files("flows/*.test.js")
FLOWS_CORE = nextest("flows: checks and runs", "package(centralita-flows)", BUILT, after=[BUILD], uses=[])
FLOWS_TESTS = Phase(
    "flows: tests",
    [
        Command(
            ["node", "--test", "--test-reporter=spec", *map(str, _FLOWS_FILES)],
            ROOT / "tier",
            {"CONVERSATIONS": "10000"},
        )
    ],
    after=[NODE_MODULES, BUILD],
    tools=[tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.PROCPS],
    count=runners.node,
)
_AUTOMATIONS_FILES = _tier_files("automations/*.test.js")
AUTOMATIONS_CORE = nextest("automations: requests", "package(centralita-automations)", BUILT, after=[BUILD], uses=[])
AUTOMATIONS_TESTS = Phase(
    "automations: tests",
    [
        Command(
            ["node", "--test", "--test-reporter=spec", *map(str, _AUTOMATIONS_FILES)],
            ROOT / "tier",
            {"CONVERSATIONS": "2000"},
        )
    ],
    after=[NODE_MODULES, BUILD],
    tools=[tools.MAIL_SERVER, tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.PROCPS],
    count=runners.node,
)
RATE_LIMITS_TESTS = Phase(
    "rate limits: tests",
    [
        command(
            "node --test --test-reporter=spec tests/limits/rate-limits.test.js", folder=ROOT / "tier", BACKLOG="2000"
        )
    ],
    after=[NODE_MODULES, BUILD],
    tools=[tools.POSTGRESQL, tools.PROCPS],
    count=runners.node,
)
_SCIM_FILES = _tier_files("organisation/scim-*.test.js")
SCIM_TESTS = Phase(
    "SCIM: tests",
    [command("node --test --test-concurrency=2 --test-reporter=spec", *_SCIM_FILES, folder=ROOT / "tier")],
    after=[NODE_MODULES, VENV_TOOLS, BUILD],
    tools=[tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.PROCPS],
    count=runners.node,
)
_VOICE_FILES = _tier_files("voice/*.test.js")
VOICE_CORE = nextest(
    "voice: SIP and audio", "package(/^centralita-(voice|audio|media)$/)", BUILT, after=[BUILD], uses=[]
)
VOICE_TESTS = Phase(
    "voice: tests",
    [
        command(
            "node --test --test-concurrency=1 --test-reporter=spec", *_VOICE_FILES, folder=ROOT / "tier", CALLS="1000"
        )
    ],
    after=[NODE_MODULES, BUILD],
    tools=[tools.PHONES, tools.IPROUTE, tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.PROCPS],
    count=runners.node,
)


def _python_lints(name: str, folder: str, *outside: str, untyped: Sequence[str] = ()) -> Phase:
    """`outside` names further files, which are held to the folder's rules; `untyped` ones only to its lints."""
    place = ROOT / folder
    commands = [
        command("ruff format --check .", *outside, *untyped, folder=place),
        command("ruff check .", *outside, *untyped, folder=place),
        command("mypy --cache-dir", ROOT / "target/mypy" / folder, folder=place),
        *(command("mypy --cache-dir", ROOT / "target/mypy" / folder, file, folder=place) for file in outside),
    ]
    return Phase(name, commands, Lane.LINTS, [PYTHON_TOOLS])


BENCHMARKS = ("../benches/security.py", "../benches/bodies.py")
K8S_LINTS = _python_lints("Kubernetes: lints and types", "k8s", *BENCHMARKS)
K8S_TESTS = pytest("Kubernetes: tests", "k8s/tests", after=[BUILD], uses=[tools.HELM, tools.BUBBLEWRAP, tools.BUSYBOX])

PACKAGING_LINTS = _python_lints("packages: lints and types", "packaging")
PACKAGING_TESTS = pytest(
    "packages: tests",
    "packaging/tests",
    after=[BUILD],
    uses=[
        *(tools.DPKG, tools.SKOPEO, tools.BUBBLEWRAP, tools.BUSYBOX),
        *(tools.CURL, tools.IPROUTE, tools.POSTGRESQL, tools.PROCPS),
    ],
)

_HARNESS = [f"../{file.relative_to(ROOT)}" for file in _tier_files("*/*/*.py")]
_UNTYPED = [*_HARNESS, "../node/tests/deadline_oracle.py", "../node/tests/plan/roster_checker.py"]
DRIVER_LINTS = _python_lints("driver: lints and types", "tests", "../docs/source_links.py", untyped=_UNTYPED)
DRIVER_TESTS = pytest("driver: tests", "tests", after=[], uses=[])

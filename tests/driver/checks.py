"""The phases that judge every change."""

import sys
from collections.abc import Sequence

from . import tools
from .builds import BUILD, NODE_MODULES, OBJECT_STORE, PYTHON_TOOLS, S3_SERVER, VENV_TOOLS, nextest, pytest
from .checkout import ROOT
from .phase import Command, Lane, Phase, command
from .suites import ALERT_TESTS, CLUSTER_BUILD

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
        # `--all-targets` leaves it out, as the tests' build does.
        command(f"cargo clippy --workspace --test cluster --locked {OBJECT_STORE} -- -D warnings"),
        # The program without object stores, as `cargo run` builds it.
        command("cargo clippy --locked -- -D warnings"),
    ],
    Lane.LINTS,
    [BUILD],
)

RUST_TESTS = nextest(
    "Rust tests",
    f"not {ALERT_TESTS}",
    uses=[
        *(tools.POSTGRESQL, tools.REDIS, tools.PROMETHEUS, tools.CURL, tools.OPENSSL, tools.SPEECH_AND_MUSIC),
        *tools.CLIENT_GENERATORS,
    ],
    counts_ignored=True,
)
STORES_TESTS = nextest(
    "object stores: tests", "test(backup::) + test(object_store::)", build=CLUSTER_BUILD, after=[S3_SERVER]
)
MESSAGING_FORMATS = nextest("messaging: formats", "package(centralita-channels) & test(/^messaging::/)")
FLOWS_CORE = nextest("flows: checks and runs", "package(centralita-flows)")
AUTOMATIONS_CORE = nextest("automations: requests", "package(centralita-automations)")
VOICE_CORE = nextest(
    "voice: SIP and audio", "package(/^centralita-(voice|audio|media)$/)", uses=[tools.SPEECH_AND_MUSIC]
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
        *(tools.DPKG, tools.SKOPEO, tools.COSIGN, tools.REGISTRY, tools.BUBBLEWRAP, tools.BUSYBOX),
        *(tools.CURL, tools.IPROUTE, tools.POSTGRESQL, tools.PROCPS),
    ],
)

_HARNESS = [f"../{file.relative_to(ROOT)}" for file in sorted((ROOT / "tier/tests").glob("*/*/*.py"))]
_UNTYPED = [*_HARNESS, "../tier/web/commands/tests/deadline_oracle.py", "../node/tests/program/plan/roster_checker.py"]
DRIVER_LINTS = _python_lints("driver: lints and types", "tests", "../docs/source_links.py", untyped=_UNTYPED)
DRIVER_TESTS = pytest("driver: tests", "tests", after=[], uses=[])

"""The phases of the cluster simulator, a workspace of its own."""

import os

from . import runners, tools
from .builds import VENV_TOOLS
from .phase import Lane, Phase, command

MANIFEST = ["--manifest-path", "simulator/cluster/Cargo.toml"]
# As the alias `cargo sim` has them, so that all commands share one build.
OPTIONS = [
    *MANIFEST,
    *("--locked", "--config", "build.rustflags=['--cfg','tokio_unstable']"),
    *("--target-dir", "target/sim", "--profile", "sim"),
]
# A fixed range, so that a change is judged by itself; new seeds are for `cargo sim swarm` by hand.
SEEDS = os.environ.get("CENTRALITA_SEEDS_SIM") or "0..60"
# Two quiet cores need five minutes, but the swarm yields to the other tests.
SWARM_BUDGET = os.environ.get("CENTRALITA_SWARM") or "45m"
NO_RING = """
if grep -q '^name = "ring"' simulator/cluster/Cargo.lock; then
  echo 'ring must stay out of the simulator: see deny.toml'; exit 1
fi"""

MANIFEST_CHECKS = Phase(
    "simulator: format, licences and banned crates",
    [
        command("cargo fmt --check", *MANIFEST),
        command("cargo deny --config deny.toml --log-level error", *MANIFEST, "check", "bans", "licenses", "sources"),
        command("sh -c", NO_RING),
    ],
    after=[VENV_TOOLS],
)

_BUILD = Phase(
    "simulator: build",
    # In one command, the library and its tests are compiled at the same time.
    [command("cargo build --bins --tests", *OPTIONS)],
    Lane.SIMULATOR,
    tools=[tools.C_COMPILER],
    count=None,
)
# Where one seed is not one run, no other simulated result means anything.
_META = Phase("simulator: one seed twice", [command("cargo sim meta --seeds 0..2")], Lane.SIMULATOR, [_BUILD])

PHASES = [
    _BUILD,
    _META,
    Phase("simulator: scenarios", [command("cargo sim scenarios")], Lane.SIMULATOR, [_META], count=runners.scenarios),
    Phase(
        "simulator: swarm",
        [command("cargo sim swarm --seeds", SEEDS, "--budget", SWARM_BUDGET)],
        Lane.SIMULATOR,
        [_META],
        count=runners.swarm,
    ),
    Phase(
        "simulator: lints",
        [command("cargo clippy --all-targets", *OPTIONS, "--", "-D", "warnings")],
        Lane.SIMULATOR,
    ),
    # Some have deadlines in real time.
    Phase(
        "simulator: unit tests", [command("cargo test --lib --quiet", *OPTIONS)], after=[_BUILD], count=runners.libtest
    ),
]

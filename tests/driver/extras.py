"""Phases with builds or downloads of their own, which run only when named."""

import os

from . import runners, tools
from .builds import BUILD, BUILT, NODE_MODULES, VENV_TOOLS, nextest, pip
from .checkout import ROOT
from .phase import Command, Phase, command

_STORES_BUILD = ["-p", "centralita-node", "--features", "object-store", "--locked"]
_S3_SERVER = Phase("set-up: an S3 server", [pip("tests/s3/requirements.txt")], after=[VENV_TOOLS], count=None)

STORES = [
    Phase(
        "object stores: lints",
        [command("cargo clippy --all-targets", *_STORES_BUILD, "--", "-D", "warnings")],
        tools=[tools.C_COMPILER],
    ),
    nextest(
        "object stores: tests", "test(backup::) + test(object_store::)", [*_STORES_BUILD], after=[_S3_SERVER], uses=[]
    ),
]

_MODEL_FILE = ROOT / "target/peers/model/small.gguf"
_MODEL = Phase(
    "set-up: a small language model",
    [pip("tests/peers/requirements.txt"), command(".venv/bin/python tests/peers/small_model.py", _MODEL_FILE)],
    after=[VENV_TOOLS],
    needs=[tools.LLAMA],
    count=None,
)

BOTS = Phase(
    "bots: a real language model",
    [
        command(
            "node --test --test-reporter=spec tests/peers/llama.test.js", folder=ROOT / "web", MODEL=str(_MODEL_FILE)
        )
    ],
    after=[NODE_MODULES, BUILD, _MODEL],
    needs=[tools.LLAMA],
    count=runners.node,
)

# Each release, and the variable that gives its program to the tests.
RELEASES = {"2d9a98c": "RELEASED", "126654f": "RELEASED_126654F"}


def _upgrade() -> Phase:
    programs = {}
    builds = []
    for commit, variable in RELEASES.items():
        if os.environ.get(variable):
            continue
        folder = ROOT / "target/released" / commit
        archive = folder.with_suffix(".tar")
        unoptimised = {"CARGO_PROFILE_DEV_OPT_LEVEL": "0", "CARGO_PROFILE_DEV_DEBUG": "false"}
        commands = [
            command("mkdir -p", folder),
            command("git archive --output", archive, commit),
            command("tar -xf", archive, folder=folder),
            Command(["cargo", "build", "--locked", "--target-dir", "target"], folder, unoptimised),
        ]
        builds.append(Phase(f"release {commit}: build", commands, count=None))
        programs[variable] = str(folder / "target/debug/centralita")
    arguments = [*BUILT, "--run-ignored", "only"]
    return nextest("upgrades", "test(/^upgrade::/)", arguments, after=[BUILD, *builds], uses=[], env=programs)


UPGRADE = _upgrade()

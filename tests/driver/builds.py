"""The preparations that other phases share, and the two runners that write reports."""

import json
import sys
from pathlib import Path

from . import runners, tools
from .checkout import REPORTS, ROOT, VENV
from .phase import Command, Lane, Phase, command, report_file
from .tool import Tool

OBJECT_STORE = "--features=centralita-node/object-store"
# Benchmarks have no tests: the lints have seen that they are sound, and linking them takes its time.
TESTED_PACKAGES = ["--workspace", "--exclude", "centralita-benches", "--locked", OBJECT_STORE]
BINARIES = REPORTS / "binaries.json"
METADATA = REPORTS / "metadata.json"
# With these nextest does not call cargo, so lints can hold the build folder while tests run.
BUILT: list[str | Path] = ["--binaries-metadata", BINARIES, "--cargo-metadata", METADATA]


def pip(requirements: str) -> Command:
    return command(".venv/bin/python -m pip install --quiet --disable-pip-version-check -r", requirements)


def _make_venv() -> list[Command]:
    is_made = (VENV / "bin/pip").exists() and (VENV / "bin/python").exists()
    return [] if is_made else [Command([sys.executable, "-m", "venv", "--clear", str(VENV)])]


def _install_node_modules() -> list[Command]:
    # npm writes this file last.
    installed = ROOT / "tier/node_modules/.package-lock.json"
    is_current = installed.exists() and installed.stat().st_mtime > (ROOT / "tier/package-lock.json").stat().st_mtime
    return [] if is_current else [command("npm --prefix tier ci --no-audit --no-fund --loglevel=error")]


VENV_TOOLS = Phase("set-up: nextest, cargo-deny, gRPC", [*_make_venv(), pip("tests/requirements.txt")], count=None)
PYTHON_TOOLS = Phase("set-up: ruff, mypy, pytest", [pip("k8s/requirements.txt")], after=[VENV_TOOLS], count=None)
S3_SERVER = Phase("set-up: an S3 server", [pip("tests/s3/requirements.txt")], after=[VENV_TOOLS], count=None)
NODE_MODULES = Phase("set-up: npm packages", _install_node_modules(), needs=[tools.NODE], count=None)

BUILD = Phase(
    "build",
    [
        command(
            "cargo nextest list --list-type binaries-only --message-format json", *TESTED_PACKAGES, output=BINARIES
        ),
        command("cargo metadata --format-version 1 --no-deps --locked", output=METADATA),
    ],
    after=[VENV_TOOLS],
    tools=[tools.C_COMPILER],
    count=None,
)


def nextest(
    name: str,
    tests: str,
    arguments: list[str | Path],
    *,
    after: list[Phase],
    uses: list[Tool],
    lane: Lane = Lane.MAIN,
    counts_ignored: bool = False,
    env: dict[str, str] | None = None,
) -> Phase:
    """`tests` is a filter of nextest."""
    report = report_file(name, "xml")
    config = report_file(name, "toml")
    settings = ["[profile.default.junit]", f"path = {json.dumps(str(report))}", "store-success-output = true"]
    if counts_ignored:
        settings.append('report-skipped = "ignored"')
    line = ["cargo", "nextest", "run", "--no-tests=fail", "--ignore-default-filter", "-E", tests]
    line += ["--tool-config-file", f"driver:{config}", *map(str, arguments)]
    run = Command(line, env=env or {})
    files = {config: "\n".join(settings)}
    return Phase(name, [run], lane, after=after, tools=uses, count=runners.junit, report=report, files=files)


def pytest(name: str, folder: str, *, after: list[Phase], uses: list[Tool]) -> Phase:
    report = report_file(name, "xml")
    run = command("pytest", folder, f"--junitxml={report}")
    return Phase(name, [run], after=[PYTHON_TOOLS, *after], tools=uses, count=runners.junit, report=report)

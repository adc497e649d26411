"""Builds the targets, and runs each under libFuzzer until its time is over or it has a finding."""

import argparse
import hashlib
import os
import re
import resource
import subprocess
import sys
import time
from pathlib import Path

from .targets import HERE, ROOT, TARGETS, seeds, words

OUTPUT = ROOT / "target/fuzz"
MEMORY_MIB_MAX = 1024
INPUT_SECONDS_MAX = 5
# Those of cargo-fuzz, without a sanitizer.
COVERAGE = ["level=4", "inline-8bit-counters", "pc-table", "trace-compares"]
RUSTFLAGS = ["-Cpasses=sancov-module", *(f"-Cllvm-args=-sanitizer-coverage-{flag}" for flag in COVERAGE)]


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python3 -m tests.fuzz", description=__doc__)
    parser.add_argument("targets", nargs="*", metavar="TARGET", help=f"of {', '.join(TARGETS)}; without one, all")
    parser.add_argument("--seconds", type=int, default=600, metavar="N", help="for each target; 0 only builds")
    arguments = parser.parse_args()
    if unknown := [name for name in arguments.targets if name not in TARGETS]:
        parser.error(f"unknown target: {', '.join(unknown)}")
    return arguments


def build(names: list[str]) -> Path:
    """Returns the folder of the programs. With `--target`, build scripts and macros do not get the flags."""
    host = subprocess.check_output(["rustc", "--print", "host-tuple"], cwd=ROOT, text=True).strip()
    command = ["cargo", "build", "--locked", "--target", host, "--target-dir", str(OUTPUT / "build")]
    command += [f"--bin={name}" for name in names]
    if subprocess.run(command, cwd=HERE, env={**os.environ, "RUSTFLAGS": " ".join(RUSTFLAGS)}).returncode:
        raise SystemExit("the targets could not be built")
    return OUTPUT / "build" / host / "debug"


def prepare(name: str) -> Path:
    """Writes the target's seeds and dictionary, and returns its folder."""
    folder = OUTPUT / name
    for part in ["corpus", "findings"]:
        (folder / part).mkdir(parents=True, exist_ok=True)
    for seed in seeds(name):
        (folder / "corpus" / hashlib.sha1(seed).hexdigest()).write_bytes(seed)
    escaped = ("".join(f"\\x{byte:02x}" for byte in word) for word in sorted(words(name)))
    (folder / "dictionary").write_text("".join(f'"{word}"\n' for word in escaped))
    return folder


def processor_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def limit_allocations() -> None:
    """Without a sanitizer libFuzzer does not see allocations, so the kernel refuses those above the limit."""
    resource.setrlimit(resource.RLIMIT_DATA, (MEMORY_MIB_MAX << 20, MEMORY_MIB_MAX << 20))


def fuzz(program: Path, seconds: int) -> bool:
    """Whether the target has used its time without a finding."""
    folder = prepare(program.name)
    options = {
        "max_total_time": seconds,
        "max_len": TARGETS[program.name].input_bytes_max,
        "rss_limit_mb": MEMORY_MIB_MAX,
        "timeout": INPUT_SECONDS_MAX,
        "artifact_prefix": "findings/",
        "print_final_stats": 1,
    }
    if (folder / "dictionary").stat().st_size:
        options["dict"] = "dictionary"
    command = [str(program), *(f"-{name}={value}" for name, value in options.items()), "corpus"]
    started, used = time.monotonic(), processor_seconds()
    with (folder / "log").open("wb") as log:
        run = subprocess.run(command, cwd=folder, stdout=log, stderr=log, preexec_fn=limit_allocations)
    has_passed = run.returncode == 0
    executions = re.search(rb"number_of_executed_units: (\d+)", (folder / "log").read_bytes())
    print(
        f"{program.name}: {time.monotonic() - started:.0f} s, {processor_seconds() - used:.0f} s of processor time,",
        f"{int(executions[1]) if executions else 0:,} executions,",
        "no finding" if has_passed else f"FAILED: see {(folder / 'log').relative_to(ROOT)}",
        flush=True,
    )
    return has_passed


def main() -> int:
    arguments = parse()
    names = arguments.targets or list(TARGETS)
    programs = build(names)
    outcomes = [fuzz(programs / name, arguments.seconds) for name in names if arguments.seconds > 0]
    return 0 if all(outcomes) else 1


if __name__ == "__main__":
    sys.exit(main())

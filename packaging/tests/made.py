"""Runs of `./package`, and their files."""

import os
import subprocess
import tomllib
from dataclasses import dataclass
from pathlib import Path

from packer.shell import ROOT, run

NAMES = ["centralita", "centralita-chaos", "centralita-sim"]
VERSION = tomllib.loads((ROOT / "Cargo.toml").read_text())["workspace"]["package"]["version"]
# Later than the files' own times, which dpkg-deb would then keep.
TIME_S = 4_000_000_000
DEBUG_PROGRAM = Path(os.environ.get("CARGO_TARGET_DIR", ROOT / "target")) / "debug/centralita"


@dataclass(frozen=True)
class Made:
    folder: Path

    def file(self, ending: str) -> Path:
        (file,) = self.folder.glob(f"*{ending}")
        return file


def stand_ins(folder: Path, version: str = VERSION) -> Path:
    """Real executables, which only print their names and versions."""
    for name in NAMES:
        source = f'int puts(const char *); int main(void) {{ puts("{name} {version}"); }}'
        subprocess.run(["cc", "-x", "c", "-o", folder / name, "-"], input=source, text=True, check=True)
    return folder


def make(programs: Path, output: Path, time: str = str(TIME_S), flags: tuple[str, ...] = ()) -> Made:
    run(ROOT / "package", "--programs", programs, "--output", output, *flags, env={"SOURCE_DATE_EPOCH": time})
    return Made(output)

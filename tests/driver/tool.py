"""An outside program that tests use, and the ways to get it."""

import os
import re
import shutil
import subprocess
from dataclasses import dataclass, field
from glob import glob
from pathlib import Path
from typing import Protocol

VERSION_LIMIT_S = 60


class Source(Protocol):
    def fetch(self, folder: Path) -> Path | None:
        """Fills `folder` and gives the folder of the programs; `None` where this source does not work."""


@dataclass(frozen=True, eq=False)
class Tool:
    name: str
    programs: list[str]
    # The ways into the checkout, best first.
    sources: list[Source] = field(default_factory=list)
    # The system's packages.
    apt: str = ""
    dnf: str = ""
    # The service that Debian's package starts.
    service: str | None = None
    # The command for a system without such a package.
    by_hand: str | None = None
    # A pattern of folders off the path where the tests look too.
    elsewhere: str | None = None
    # Of the first program's `--version`.
    major_min: int | None = None
    # Root's tests run it as `nobody`, who cannot reach a checkout in root's home.
    refuses_root: bool = False
    # A variable that names the user's own copy.
    variable: str | None = None
    # A file that must exist, for a package of data without programs.
    data_file: str | None = None

    def is_present(self) -> bool:
        if self.variable and os.environ.get(self.variable):
            return True
        if self.data_file:
            return Path(self.data_file).exists()
        path = os.pathsep.join([os.environ["PATH"], *glob(self.elsewhere or "")])
        return all(shutil.which(program, path=path) for program in self.programs) and self._is_recent()

    def _is_recent(self) -> bool:
        if self.major_min is None:
            return True
        line = [self.programs[0], "--version"]
        major = re.search(r"\d+", subprocess.run(line, capture_output=True, text=True, timeout=VERSION_LIMIT_S).stdout)
        return major is not None and int(major[0]) >= self.major_min

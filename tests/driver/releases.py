"""Work on the sources of a release, which come from the history.

python -m driver.releases build COMMIT    builds its program for the tests of upgrades
python -m driver.releases keys COMMIT     records the keys with which its long suites passed
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

from .checkout import CLONE, ROOT, Refusal
from .records import RELEASED_KEYS
from .suites import SUITES

FOLDER = ROOT / "target/released"


def program(commit: str) -> Path:
    return FOLDER / f"centralita-{commit}"


@contextmanager
def _sources(commit: str) -> Iterator[Path]:
    archive = subprocess.run(["git", "archive", commit], cwd=CLONE, capture_output=True)
    if archive.returncode:
        raise Refusal(f"the history lacks release {commit}: run `git fetch --unshallow`\n{os.fsdecode(archive.stderr)}")
    FOLDER.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(dir=FOLDER) as folder:
        subprocess.run(["tar", "-x"], input=archive.stdout, cwd=folder, check=True)
        yield Path(folder)


def _copy_dependencies(target: Path) -> None:
    """Cargo reuses each compiled dependency that the release shares with the checkout."""
    built = Path(os.environ.get("CARGO_TARGET_DIR") or ROOT / "target") / "debug"
    # Without their fingerprints, the workspace's own crates are always compiled from the release's sources.
    for name in (".fingerprint", "build"):
        shutil.copytree(built / name, target / "debug" / name, ignore=shutil.ignore_patterns("centralita-*"))
    libraries = target / "debug/deps"
    libraries.mkdir()
    for library in (built / "deps").glob("lib*"):
        shutil.copy2(library, libraries)


def build(commit: str) -> None:
    if program(commit).exists():
        return
    with _sources(commit) as sources:
        _copy_dependencies(sources / "target")
        subprocess.run(["cargo", "build", "--locked", "--target-dir", "target"], cwd=sources, check=True)
        (sources / "target/debug/centralita").rename(program(commit))


def record_keys(commit: str) -> None:
    with _sources(commit) as sources:
        keys = {suite.name: suite.key(sources) for suite in SUITES}
    RELEASED_KEYS.write_text(json.dumps({"release": commit, "keys": keys}, indent=2) + "\n")


def main() -> None:
    actions = {"build": build, "keys": record_keys}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("action", choices=actions)
    parser.add_argument("commit")
    options = parser.parse_args()
    try:
        actions[options.action](options.commit)
    except Refusal as refusal:
        sys.exit(str(refusal))


if __name__ == "__main__":
    main()

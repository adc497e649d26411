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
FEATURES = "tests/features/Cargo.toml"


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


def _changed_folders(commit: str) -> set[str]:
    """The top folders in which the checkout differs from the release."""
    line = ["git", "diff", "--name-only", "--no-renames", "-z", commit]
    names = subprocess.run(line, cwd=CLONE, capture_output=True, text=True, check=True).stdout
    return {name.partition("/")[0] for name in names.split("\0") if "/" in name}


def _copy_build(target: Path, changed_crates: list[str]) -> None:
    """Cargo reuses each compiled crate that the release shares with the checkout."""
    built = Path(os.environ.get("CARGO_TARGET_DIR") or ROOT / "target") / "debug"
    # Without its fingerprint, a crate is compiled from the release's sources.
    changed = shutil.ignore_patterns(*(f"{crate}-*" for crate in changed_crates))
    for name in (".fingerprint", "build"):
        shutil.copytree(built / name, target / "debug" / name, ignore=changed)
    libraries = target / "debug/deps"
    libraries.mkdir()
    for library in (built / "deps").glob("lib*"):
        shutil.copy2(library, libraries)


def _share_settings(sources: Path) -> None:
    """Gives the release the checkout's profiles and features of dependencies, so that the two builds share crates."""
    manifest = (ROOT / "Cargo.toml").read_text()
    with (sources / ".cargo/config.toml").open("a") as config:
        config.write(f"\n{manifest[manifest.index('[profile.dev]') :]}")
    if (sources / FEATURES).exists():
        shutil.copy(ROOT / FEATURES, sources / FEATURES)


def build(commit: str) -> None:
    if program(commit).exists():
        return
    with _sources(commit) as sources:
        folders = [folder for folder in sorted(_changed_folders(commit)) if (sources / folder / "Cargo.toml").exists()]
        changed_crates = [f"centralita-{folder}" for folder in folders]
        _copy_build(sources / "target", changed_crates)
        _share_settings(sources)
        # These are compiled for one short test, which needs no speed.
        unoptimised = [f"--config=profile.test.package.{crate}.opt-level=0" for crate in changed_crates]
        # Not `--locked`: the features may add edges to the lock file. Its versions stay.
        line = ["cargo", "build", "--profile", "test", "--target-dir", "target", *unoptimised]
        subprocess.run(line, cwd=sources, check=True)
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

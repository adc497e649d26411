"""A copy of a checkout in which only changed files get new times, so that cargo rebuilds only those."""

import os
import shutil
import subprocess
from pathlib import Path

from .checkout import Refusal

# The copy's own builds and packages.
KEPT = {Path("target"), Path(".venv"), Path("tier/node_modules")}
LIST_LIMIT_S = 60


def listed_files(clone: Path) -> set[Path]:
    """The files that git tracks or would add."""
    line = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    done = subprocess.run(line, cwd=clone, capture_output=True, timeout=LIST_LIMIT_S)
    if done.returncode:
        raise Refusal(f"git cannot list {clone}: run ./test without --in-cache\n{os.fsdecode(done.stderr)}")
    names = {Path(os.fsdecode(name)) for name in done.stdout.split(b"\0") if name}
    own = {name for name in names if KEPT.isdisjoint([name, *name.parents])}
    return {name for name in own if (clone / name).is_file() or (clone / name).is_symlink()}


def mirror(clone: Path, copy: Path) -> int:
    """Gives the number of files written. Contents are compared, so the next call repairs a killed one."""
    files = listed_files(clone)
    folders = {folder for name in files | KEPT for folder in name.parents}
    copy.mkdir(parents=True, exist_ok=True)
    _remove_others(copy, Path(), files, folders)
    changed = [name for name in files if not _is_same(clone / name, copy / name)]
    for name in changed:
        (copy / name).parent.mkdir(parents=True, exist_ok=True)
        (copy / name).unlink(missing_ok=True)
        shutil.copy(clone / name, copy / name, follow_symlinks=False)
    return len(changed)


def _remove_others(copy: Path, folder: Path, files: set[Path], folders: set[Path]) -> None:
    for entry in list((copy / folder).iterdir()):
        name = folder / entry.name
        if name in KEPT:
            continue
        if entry.is_symlink() or not entry.is_dir():
            if name not in files:
                entry.unlink()
        elif name in folders:
            _remove_others(copy, name, files, folders)
        else:
            shutil.rmtree(entry)


def _is_same(original: Path, copy: Path) -> bool:
    if original.is_symlink() or copy.is_symlink():
        return original.is_symlink() and copy.is_symlink() and original.readlink() == copy.readlink()
    if not copy.exists() or original.stat().st_mode != copy.stat().st_mode:
        return False
    return original.read_bytes() == copy.read_bytes()

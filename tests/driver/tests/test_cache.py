import os
import shutil
import subprocess
import time
from pathlib import Path

import pytest

from driver.cache import Cache
from driver.checkout import Refusal
from driver.tests.workspace import write

LONG_AGO_S = 1_000_000


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    clone = tmp_path / "clone"
    for name in ("same.rs", "edited.rs", "script", "gone/old.rs", "web/page.js", "secret.key"):
        write(clone / name, "first")
    write(clone / ".gitignore", "*.key")
    subprocess.run(["git", "init", "--quiet", clone], check=True)
    return clone


@pytest.fixture
def cache(tmp_path: Path, clone: Path) -> Cache:
    cache = Cache(tmp_path / "cache")
    cache.refresh(clone)
    write(cache.tree / "target/debug/program", "built")
    write(cache.tree / "tier/node_modules/package.js", "installed")
    return cache


def test_only_changed_files_of_another_clone_get_new_times(cache: Cache, clone: Path, tmp_path: Path) -> None:
    other = shutil.copytree(clone, tmp_path / "other", copy_function=shutil.copy)
    write(other / "edited.rs", "later")
    (other / "script").chmod(0o755)
    for path in (cache.tree / "same.rs", cache.tree / "edited.rs", other / "edited.rs"):
        os.utime(path, (LONG_AGO_S, LONG_AGO_S))
    cache.refresh(other)
    assert (cache.tree / "same.rs").stat().st_mtime == LONG_AGO_S
    assert (cache.tree / "edited.rs").stat().st_mtime > LONG_AGO_S
    assert (cache.tree / "edited.rs").read_text() == "later"
    assert os.access(cache.tree / "script", os.X_OK)


def test_files_that_are_gone_or_ignored_go_and_builds_stay(cache: Cache, clone: Path) -> None:
    shutil.rmtree(clone / "gone")
    write(cache.tree / "web/left-by-a-test", "")
    cache.refresh(clone)
    files = {str(path.relative_to(cache.tree)) for path in cache.tree.rglob("*") if path.is_file()}
    sources = {".gitignore", "same.rs", "edited.rs", "script", "web/page.js"}
    assert files == sources | {"target/debug/program", "tier/node_modules/package.js"}
    assert not (cache.tree / "gone").exists()


def test_files_folders_and_links_replace_each_other(cache: Cache, clone: Path) -> None:
    shutil.rmtree(clone / "gone")
    (clone / "gone").symlink_to("same.rs")
    (clone / "script").unlink()
    write(clone / "script/main.py", "moved")
    cache.refresh(clone)
    assert (cache.tree / "gone").readlink() == Path("same.rs")
    assert (cache.tree / "script/main.py").read_text() == "moved"


def test_a_file_that_a_kill_has_torn_is_mended(cache: Cache, clone: Path) -> None:
    write(cache.tree / "same.rs", "fi")
    cache.refresh(clone)
    assert (cache.tree / "same.rs").read_text() == "first"


def test_a_cache_over_its_limit_begins_anew(cache: Cache, clone: Path) -> None:
    write(cache.tree / "target/large", "x" * 1000)
    cache.refresh(clone, size_bytes_max=1000)
    assert [path.name for path in cache.tree.parent.iterdir()] == [cache.tree.name]
    assert not (cache.tree / "target").exists()
    assert (cache.tree / "same.rs").exists()


def test_builds_from_the_future_are_discarded(cache: Cache, clone: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    an_hour_ago = time.time() - 3600
    monkeypatch.setattr(time, "time", lambda: an_hour_ago)
    cache.refresh(clone)
    assert not (cache.tree / "target").exists()


def test_one_run_holds_the_cache_at_a_time(cache: Cache) -> None:
    first = cache.lock()
    with pytest.raises(Refusal, match="another run"):
        cache.lock(wait_s=0)
    os.close(first)
    os.close(cache.lock(wait_s=0))


def test_a_cache_in_the_clone_is_refused(clone: Path) -> None:
    with pytest.raises(Refusal, match="overlaps"):
        Cache(clone / "cache").refresh(clone)

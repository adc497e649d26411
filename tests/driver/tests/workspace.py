"""A small workspace for the real cargo to plan. Nothing is compiled."""

import shutil
from pathlib import Path

from driver.checkout import ROOT


def write(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def append(path: Path, text: str) -> None:
    write(path, (path.read_text() if path.exists() else "") + text)


def make(root: Path) -> Path:
    """`app` depends on `base`, and has the test program `long`. `tier` stands apart."""
    write(root / "Cargo.toml", '[workspace]\nresolver = "3"\nmembers = ["app", "base", "tier"]\n')
    append(root / "Cargo.toml", 'default-members = ["app"]\n')
    shutil.copy(ROOT / "rust-toolchain.toml", root)
    for name in ("app", "base", "tier"):
        write(root / name / "Cargo.toml", f'[package]\nname = "{name}"\nversion = "0.1.0"\nedition = "2024"\n')
        write(root / name / "src/lib.rs", "")
    append(root / "base/Cargo.toml", "[features]\ntest-util = []\n")
    append(root / "app/Cargo.toml", '[dependencies]\nbase = { path = "../base" }\n')
    write(root / "app/tests/long.rs", "")
    return root

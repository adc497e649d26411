from pathlib import Path

from driver.features import drift, leaks
from driver.tests import workspace
from driver.units import Unit, closure, plan

WITH_FEATURE = 'base = { path = "../base", features = ["test-util"] }\n'


def units(root: Path, *arguments: str) -> set[Unit]:
    return closure(plan([*arguments, "--offline"], root))


def test_a_feature_of_the_tests_alone_is_named_at_the_lowest_crate(tmp_path: Path) -> None:
    root = workspace.make(tmp_path)
    assert drift(units(root, "build"), units(root, "test", "--workspace")) == []

    workspace.append(root / "tier/Cargo.toml", f"[dev-dependencies]\n{WITH_FEATURE}")
    [fault] = drift(units(root, "build"), units(root, "test", "--workspace"))
    assert fault.startswith("base is compiled once")
    assert '["test-util"]' in fault


def test_a_test_feature_in_the_program_is_named(tmp_path: Path) -> None:
    root = workspace.make(tmp_path)
    workspace.append(root / "tier/Cargo.toml", f"[dependencies]\n{WITH_FEATURE}")
    assert leaks(units(root, "build", "-p", "app")) == []
    [fault] = leaks(units(root, "build", "-p", "tier"))
    assert "base's feature test-util" in fault

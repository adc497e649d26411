from pathlib import Path

import pytest

from driver import phase


@pytest.fixture(autouse=True)
def own_reports(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """These tests are themselves a phase of a run, whose logs they must leave alone."""
    monkeypatch.setattr(phase, "REPORTS", tmp_path / "reports")

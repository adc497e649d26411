import pytest

from driver.runners import IGNORED, NO_REASON
from driver.skips import strictly
from driver.tally import Tally, skipped


@pytest.mark.parametrize("reason", ["PostgreSQL is not installed", NO_REASON, "marked todo"])
def test_a_skipped_test_fails(reason: str) -> None:
    assert strictly(Tally(5, 1) + skipped(reason, 2) + skipped(IGNORED)) == Tally(5, 3) + skipped(IGNORED)


@pytest.mark.parametrize("reason", [IGNORED, "'real day' is unchanged since it passed"])
def test_a_listed_reason_is_allowed(reason: str) -> None:
    tally = Tally(5) + skipped(reason, 2)
    assert strictly(tally) == tally

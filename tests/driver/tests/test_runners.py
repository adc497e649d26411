from collections import Counter
from collections.abc import Callable
from pathlib import Path

import pytest

from driver import runners
from driver.tally import Tally, skipped

# Output of the real runners.
SAMPLES = Path(__file__).parent / "samples"


def sample(name: str) -> str:
    return (SAMPLES / name).read_text()


def test_a_rust_test_that_skips_itself_has_not_passed() -> None:
    reasons = Counter(["marked #[ignore]", "CENTRALITA_DATA is not set and no protoc is installed"])
    assert runners.junit(sample("nextest.xml")) == Tally(1, 1, reasons)


def test_pytest_gives_its_reasons_and_an_error_is_a_failure() -> None:
    assert runners.junit(sample("pytest.xml")) == Tally(1, 1, Counter({"helm is not installed": 2}))


def test_a_skipped_group_of_node_counts() -> None:
    reasons = Counter(["Chromium is not installed", "PostgreSQL is not installed", "no reason given", "marked todo"])
    assert runners.node(sample("node.txt")) == Tally(1, 1, reasons)


def test_each_error_of_node_is_cut_to_its_start_and_its_place() -> None:
    log = "  a line of the server's log\n" * 50
    stack = "      at until (harness/processes.js:59:9)\n      at async b.test.js:12:5\n"
    output = f"{sample('node.txt')}\ntest at b.test.js:9:3\n\u2716 hangs (60000ms)\n  Error: never seen\n{log}{stack}"
    short, long = runners.node_errors(output)
    assert short == "\u2716 breaks (4.427853ms)\n  Error: x"
    assert long.splitlines()[:2] == ["\u2716 hangs (60000ms)", "  Error: never seen"]
    assert long.splitlines()[runners.ERROR_LINES :] == ["      at async b.test.js:12:5"]


def test_cargo_test() -> None:
    line = "test result: FAILED. 7 passed; 1 failed; 2 ignored; 0 measured; 0 filtered out; finished in 0.00s"
    assert runners.libtest(line) == Tally(7, 1, Counter({"marked #[ignore]": 2}))


def test_scenarios() -> None:
    assert runners.scenarios("as it should  votes-at-once (2.0 s)\n39 scenarios, 2 wrong\n") == Tally(37, 2)


def test_seeds_beyond_the_swarms_budget_are_skipped() -> None:
    end = "52 seeds, 3.10 virtual hours in 300 s with 2 at a time (19\u00d7 a core), 9000 commits: 0 failed\n"
    assert runners.swarm(end) == Tally(52)
    cut = runners.swarm(f"The budget ended: 52 of 60 seeds ran.\n{end}")
    assert (cut.passed, cut.skipped.total()) == (52, 8)


@pytest.mark.parametrize("count", [runners.junit, runners.node, runners.libtest, runners.scenarios, runners.swarm])
def test_output_without_a_result_counts_nothing(count: Callable[[str], Tally]) -> None:
    assert count("error: could not compile") == Tally()


def test_the_last_line_gives_failed_phases_and_reasons() -> None:
    tally = Tally(5, 1) + skipped("no data") + skipped("helm is not installed", 47) + skipped("unseen", 0)
    assert tally.line(["lints"]) == "5 passed, 1 failed (lints), 48 skipped (47: helm is not installed; 1: no data)"
    assert Tally(5).line() == "5 passed, 0 failed, 0 skipped"

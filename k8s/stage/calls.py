"""Calls and desks through the Service, in overlapping runs of the load generator, which judges the promises."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

from .shell import Json, background, run, say, until
from .site import Site

RUN_S, RUN_EVERY_S, RUNS_MAX = 30, 25, 100
AGENTS, CALLS_PER_S = 20, 5
MUST_BE_ZERO = ("broken_promises", "lost", "unknown", "unserved")


@contextmanager
def calls(site: Site, name: str, credentials: tuple[str, ...]) -> Iterator[None]:
    stop = threading.Event()
    reports: list[Json] = []

    def one(seed: int) -> None:
        file = site.folder / f"calls-{name}-{seed}.json"
        load = f"--target=centralita:7400 --agents={AGENTS} --rate={CALLS_PER_S} --duration={RUN_S}s --seed={seed}"
        run(*site.caller, "centralita-sim", "load", *load.split(), *credentials, "--json", file)
        report = json.loads(file.read_text())
        assert not any(report[figure] for figure in MUST_BE_ZERO), report
        assert 0 < report["arrivals"] == report["served"] + report["abandoned"], report
        reports.append(report)

    def repeat() -> None:
        runs: list[threading.Thread] = []
        while not stop.wait(RUN_EVERY_S if runs else 0):
            assert len(runs) < RUNS_MAX
            runs.append(background(partial(one, len(runs) + 1)))
        for thread in runs:
            thread.join()

    driver = background(repeat)
    try:
        yield
    finally:
        stop.set()
    until("the calls have ended", lambda: not driver.is_alive())
    assert reports
    figures = ("arrivals", "served", "abandoned", "acknowledged", *MUST_BE_ZERO)
    totals = ", ".join(f"{figure} {sum(report[figure] for report in reports)}" for figure in figures)
    say(f"{name}: {totals}, longest gap {max(report['longest_gap_ms'] for report in reports):.0f} ms")

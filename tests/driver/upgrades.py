"""The upgrades from the releases, with their own programs."""

import os
import sys
from dataclasses import replace

from . import releases
from .builds import BUILD, BUILT, nextest
from .checkout import ROOT
from .phase import Command, Lane, Phase


def _upgrade_from(commit: str, variable: str) -> Phase:
    """`variable` gives the release's program to the test. If it is set already, nothing is built."""
    after = [BUILD]
    if not os.environ.get(variable):
        build = Command([sys.executable, "-m", "driver.releases", "build", commit], ROOT / "tests")
        # In the lane of the lints, which would otherwise write to the build folder while it is copied.
        after.append(Phase(f"release {commit}: build", [build], Lane.LINTS, [BUILD], count=None))
    env = {} if os.environ.get(variable) else {variable: str(releases.program(commit))}
    tests = f"test(/^upgrade::.*_{commit}_/)"
    phase = nextest(f"upgrade from {commit}", tests, [*BUILT, "--run-ignored", "only"], after=after, uses=[], env=env)
    return replace(phase, is_late=True)


FROM_LATEST = _upgrade_from("6142e26c", "RELEASED_6142E26C")
FROM_ALL = [_upgrade_from("2d9a98c", "RELEASED"), _upgrade_from("126654f", "RELEASED_126654F"), FROM_LATEST]

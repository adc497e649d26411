"""The phases that run web tests."""

import sys
from collections.abc import Sequence

from .. import runners, tools
from ..builds import BUILD, NODE_MODULES, VENV_TOOLS
from ..checkout import ROOT
from ..phase import Command, Phase, command, report_file
from ..tool import Tool
from . import jobs

BASIC_TOOLS = [tools.CHROMIUM, tools.POSTGRESQL, tools.OPENSSL, tools.CURL, tools.PROCPS]
_CHANGE_TOOLS = [*BASIC_TOOLS, tools.MAIL_SERVER, tools.OATHTOOL, tools.FAKETIME]
_VOICE_TOOLS = [*BASIC_TOOLS, tools.PHONES, tools.IPROUTE, tools.TONE_DECODER, tools.TURN_SERVER, tools.NFTABLES]
TOOLS = [*dict.fromkeys([*_CHANGE_TOOLS, *_VOICE_TOOLS, tools.FIREFOX, tools.PGBOUNCER, tools.MINIO, tools.JAVA])]


def web_tests(
    name: str,
    selection: str,
    *options: str,
    uses: Sequence[Tool] = BASIC_TOOLS,
    after: Sequence[Phase] = (BUILD,),
    env: dict[str, str] | None = None,
) -> Phase:
    """`selection` and `options` are those of `python -m driver.web`."""
    report = report_file(name, "json")
    line = [sys.executable, "-m", "driver.web", selection, f"--report={report}", *options]
    return Phase(
        name,
        [Command(line, ROOT / "tests", env or {}, limits_itself=True)],
        after=[NODE_MODULES, VENV_TOOLS, *after],
        tools=[*uses],
        count=runners.web,
        report=report,
        # They use both cores.
        is_late=True,
    )


ALL = web_tests("web tests", "all", "--records", uses=TOOLS)
COVERAGE = web_tests("web tests with coverage", "all", "--records", "--coverage", uses=TOOLS)
CHANGE = web_tests("web: API tests and stories", "change", "--records", uses=_CHANGE_TOOLS)
# It runs alone. Other tests would slow its messages below the budget's rate, while the upkeep per second stays.
STATEMENT_BUDGET = web_tests("web: statement budget", jobs.STATEMENT_BUDGET, "--records", "--workers=1")

_CITUS_ADDRESS = Phase(
    "Citus: address", [command("node tests/store/citus/check-address.js", folder=ROOT / "tier")], after=ALL.after
)
CITUS = [
    web_tests("Citus: distribution", jobs.CITUS, after=[_CITUS_ADDRESS]),
    web_tests("Citus: tests", "", uses=TOOLS, after=[_CITUS_ADDRESS]),
]
MAIL = web_tests("mail: tests", "mail/", "--workers=2", uses=_CHANGE_TOOLS, env={"EMAILS_IN_ROUND": "200"})
MESSAGING = web_tests("messaging: tests", "messaging/", "--workers=2", uses=_CHANGE_TOOLS, env={"WEBHOOKS": "2000"})
SCIM = web_tests("SCIM: tests", "organisation/scim-", "--workers=2")
FLOWS = web_tests("flows: tests", "flows/", "--workers=1", env={"CONVERSATIONS": "10000"})
AUTOMATIONS = web_tests(
    "automations: tests", "automations/", "--workers=1", uses=_CHANGE_TOOLS, env={"CONVERSATIONS": "2000"}
)
CRASHES = web_tests("crashes: tests", "store/crashes-", env={"CONVERSATIONS": "200"})
DATABASE_CRASHES = web_tests("crashes: database", "store/failover", env={"CRASHES": "50"})
LOST_COMMITS = web_tests("crashes: lost commits", "store/lost-commits", env={"COMMITS": "all"})
RATE_LIMITS = web_tests("rate limits: tests", "limits/rate-limits", env={"BACKLOG": "2000"})
VOICE = web_tests("voice: tests", "voice/", "--workers=1", uses=_VOICE_TOOLS, env={"CALLS": "1000"})

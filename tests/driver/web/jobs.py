"""The web test files, and which of them each part of `./test` runs."""

from dataclasses import dataclass
from fnmatch import fnmatch
from pathlib import Path

from ..checkout import ROOT, Refusal

TESTS = ROOT / "tier/tests"
ENDING = ".test.js"
# The reason that the tests which need a browser give for skipping themselves.
BROWSER_TESTS_LEFT_OUT = "needs a browser, and runs in ./test all"

# Folders with phases of their own. CI runs every other file, also one in a new folder.
STATEMENT_BUDGET = "store/budget"
CITUS = "store/citus"
REAL_MODEL = "bots/real-model"
LONG_VOICE = "voice/long"
_APART = [STATEMENT_BUDGET, CITUS, REAL_MODEL, LONG_VOICE]

# Load, outages, outside suites and real servers: minutes that a first `./test` does not wait for.
_SLOW = [
    *("*outage*", "*crashes*", "*firefox*", "limits/*", "mail/*", "operations/*", "released/*"),
    *("store/*", "voice/*", "*rest-api-schema*", "*scim-outside-suites*", "*random-day*", "*call-logs*"),
]


@dataclass(frozen=True)
class Job:
    """One process of Node: a test file, or a part of it."""

    # Relative to tier/tests.
    file: str
    # Only the tests with this in their names.
    test: str = ""
    uses_browser: bool = True

    @property
    def name(self) -> str:
        part = self.test if self.uses_browser else "without a browser"
        return f"{self.file}: {part}" if part else self.file

    @property
    def path(self) -> Path:
        return TESTS / self.file


# One for each main screen.
STORIES = [
    Job("desk/desk.test.js", "a visitor is offered, answered, transferred and wrapped up"),
    Job("widget/widget.test.js", "its form routes"),
    Job("cases/desk.test.js", "on its page a case is reassigned"),
    Job("reports/live.test.js", "shows the queue in trouble first"),
    Job("desk/history.test.js", "the history finds contacts, subjects and words"),
    Job("reports/pages.test.js", "a dashboard opens on the log's days"),
    Job("organisation/quality-story.test.js", "go from a scorecard and a sample to an appeal"),
    Job("planning/schedules.test.js", "a planner assigns a contract"),
    Job("contacts/access.test.js", "a search shows that there are more matches"),
    Job("admin/people.test.js", "one form makes a person"),
    Job("flows/pages.test.js", "a flow is built, tested and published by keyboard"),
    Job("knowledge/library.test.js", "an author writes, survives a reload"),
    Job("admin/setup.test.js", "an empty account becomes a working contact centre"),
]
KILLED_MEDIA_SERVER = Job(f"{LONG_VOICE}/survival.test.js", "moves when its media server is killed or frozen")


def all_files() -> list[str]:
    return sorted(str(file.relative_to(TESTS)) for file in TESTS.rglob(f"*{ENDING}"))


def everyday_files() -> list[str]:
    return [file for file in all_files() if not any(file.startswith(f"{folder}/") for folder in _APART)]


def select(selection: str) -> list[Job]:
    """`selection` is `all`, `change`, or the start of the files' paths."""
    if selection == "all":
        return [*map(Job, everyday_files()), KILLED_MEDIA_SERVER]
    if selection == "change":
        quick = [file for file in everyday_files() if not any(fnmatch(file, pattern) for pattern in _SLOW)]
        return [*STORIES, *(Job(file, uses_browser=False) for file in quick)]
    is_apart = any(selection.startswith(folder) for folder in _APART)
    files = [file for file in (all_files() if is_apart else everyday_files()) if file.startswith(selection)]
    if not files:
        raise Refusal(f"no file in tier/tests begins with {selection}: correct the name")
    return [*map(Job, files)]

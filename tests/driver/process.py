"""A running command, in a process group of its own, with its output in a file."""

import os
import signal
import subprocess
from contextlib import ExitStack, suppress
from pathlib import Path

from .phase import Command

NICE_YIELDING = 19
STOP_WAIT_S = 15


class Process:
    def __init__(self, command: Command, log: Path) -> None:
        # No pipe: a server that a test left behind would hold it open.
        with ExitStack() as files:
            errors = files.enter_context(log.open("ab"))
            output = files.enter_context(command.output.open("wb")) if command.output else errors
            self._child = subprocess.Popen(
                command.arguments,
                cwd=command.folder,
                env=os.environ | command.env,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=errors,
                start_new_session=True,
            )
        self._yields = False

    def wait(self, seconds: float) -> int | None:
        """The exit code, or `None` while it runs."""
        with suppress(subprocess.TimeoutExpired):
            self._child.wait(seconds)
        return self._child.returncode

    def set_yielding(self, yields: bool) -> None:
        if yields == self._yields:
            return
        self._yields = yields
        nice = NICE_YIELDING if yields else os.getpriority(os.PRIO_PROCESS, 0)
        # Only root can take a priority back.
        with suppress(PermissionError, ProcessLookupError):
            os.setpriority(os.PRIO_PGRP, self._child.pid, nice)
        # Where Linux shares time among sessions first, the session's own value decides.
        try:
            Path(f"/proc/{self._child.pid}/autogroup").write_text(str(nice))
        except BlockingIOError:
            # It takes ten such changes a second: the next call tries again.
            self._yields = not yields
        except OSError:
            pass

    def stop(self) -> None:
        for number in (signal.SIGTERM, signal.SIGKILL):
            with suppress(ProcessLookupError):
                os.killpg(self._child.pid, number)
            if self.wait(STOP_WAIT_S) is not None:
                return

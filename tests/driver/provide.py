"""Sets up missing tools: in the checkout where possible, else in the system."""

import os
import shutil
from pathlib import Path

from . import console, system
from .phase import slug
from .tool import Tool


def provide(tools: list[Tool], folder: Path) -> list[Tool]:
    """The tools that stay missing. `folder/bin` must be on the path."""
    lacking = [tool for tool in tools if not tool.is_present() and not _fetch(tool, folder)]
    if not lacking:
        return []
    console.step(f"set-up: {', '.join(tool.name for tool in lacking)}, from the system's packages")
    system.install(lacking)
    # A source may need a tool that has only just come.
    return [tool for tool in lacking if not tool.is_present() and not _fetch(tool, folder)]


def _fetch(tool: Tool, folder: Path) -> bool:
    if not tool.sources or (tool.refuses_root and os.geteuid() == 0):
        return False
    console.step(f"set-up: {tool.name}, into {folder}")
    own = folder / slug(tool.name)
    links = [folder / "bin" / program for program in tool.programs]
    (folder / "bin").mkdir(parents=True, exist_ok=True)
    for source in tool.sources:
        _remove(own, links)
        # The links come last, so a killed download is never taken for the tool.
        if programs := source.fetch(own):
            for link in links:
                link.symlink_to(programs / link.name)
            if tool.is_present():
                return True
    _remove(own, links)
    return False


def _remove(own: Path, links: list[Path]) -> None:
    for link in links:
        link.unlink(missing_ok=True)
    shutil.rmtree(own, ignore_errors=True)

"""The system's package manager."""

import os
import shlex
import shutil
import sys
from pathlib import Path

from .sources import succeeds
from .tool import Tool

APT_INSTALL = "DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends -o DPkg::Lock::Timeout=600"
SERVICES = Path("/etc/init.d")


def packages(tool: Tool) -> str:
    if shutil.which("apt-get"):
        return tool.apt
    return tool.dnf if shutil.which("dnf") else ""


def script(tools: list[Tool]) -> str:
    """One line for a shell of root. Tests start their own servers, so a service that it adds is switched off."""
    names = " ".join(map(packages, tools))
    if not shutil.which("apt-get"):
        return f"dnf install -y {names}"
    steps = ["apt-get update -q", f"{APT_INSTALL} {names}"]
    for service in (tool.service for tool in tools):
        if service and not (SERVICES / service).exists():
            steps += [f"service {service} stop", f"update-rc.d {service} disable"]
    return "; ".join(steps)


def remedy(tools: list[Tool]) -> str:
    """The command for a person."""
    packaged = [tool for tool in tools if packages(tool)]
    steps = [f"sudo sh -c {shlex.quote(script(packaged))}"] if packaged else []
    for tool in tools:
        if not packages(tool):
            steps.append(tool.by_hand or f"(install {', '.join(tool.programs)})")
    return "; ".join(steps)


def install(tools: list[Tool]) -> None:
    """As root at once; otherwise with sudo, after asking at a terminal."""
    packaged = [tool for tool in tools if packages(tool)]
    if not packaged:
        return
    if os.geteuid() == 0:
        succeeds("sh", "-c", script(packaged))
    elif sys.stdin.isatty() and shutil.which("sudo") and _is_allowed(packaged):
        succeeds("sudo", "sh", "-c", script(packaged))


def _is_allowed(tools: list[Tool]) -> bool:
    print(f"The tests use {', '.join(tool.name for tool in tools)}. This installs them:\n  {remedy(tools)}")
    print("Run it? [y/N] ", end="", flush=True)
    return sys.stdin.readline().strip().lower() in ("y", "yes")

#!/usr/bin/env python3
"""A real Postfix and a real Dovecot in one folder, on 127.0.0.1 alone. See README.md."""

import argparse
import json
import os
import socket
import stat
import sys
import time
from dataclasses import asdict, astuple
from pathlib import Path

from mail import certificates, dovecot, postfix, processes, tokens
from mail.site import ACCOUNTS, HOST, OAUTH_ONLY, PASSWORD, Ports

START_WAIT_S = 30
HOME_LENGTH_MAX = 70
MASTER = "usr/lib/postfix/sbin/master"
# Dovecot looks for its parts under /usr. The unpacked ones are laid over it, for these processes alone.
OVERLAY = 'mount -n -t overlay overlay -o "ro,lowerdir=$0/usr:/usr" /usr && exec "$@"'


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="mail-server", description=__doc__)
    parser.add_argument("command", choices=["start", "stop", "tokens"], help="`start` runs `tokens` by itself")
    parser.add_argument("home", metavar="DIR", type=absolute, help="the servers' folder; its mail outlasts a stop")
    parser.add_argument("--programs", type=absolute, required=True, help="the folder of the unpacked packages")
    parser.add_argument("--port", type=int, default=21600, help="the first of six")
    parser.add_argument("--token-seconds", type=int, default=3600)
    parser.add_argument("--size", type=int, default=35 << 20, help="the largest mail, in bytes")
    return parser.parse_args()


def absolute(text: str) -> Path:
    return Path(text).resolve()


def obstacle(home: Path, programs: Path, ports: Ports) -> str | None:
    if os.geteuid():
        return "Postfix needs root"
    if not (programs / MASTER).exists():
        return f"no Postfix in {programs}: run ./test mail --set-up"
    if len(str(home)) > HOME_LENGTH_MAX or " " in f"{home}{programs}":
        return f"DIR has sockets in it: at most {HOME_LENGTH_MAX} characters, and no spaces there or in --programs"
    if any(parent.exists() and not parent.stat().st_mode & stat.S_IXOTH for parent in home.parents):
        return f"the servers give up root, and then cannot reach {home}: put it into a folder that all may enter"
    if processes.running(home):
        return f"already running in {home}"
    if home.exists() and any(home.iterdir()) and not (home / "postfix").is_dir():
        return f"{home} has other files in it: name a new folder"
    for port in astuple(ports):
        try:
            socket.create_server((HOST, port)).close()
        except OSError as error:
            return f"port {port}: {error.strerror}"
    return None


def commands(options: argparse.Namespace) -> list[list[str]]:
    home, programs = options.home, options.programs
    overlay = ["unshare", "--mount", "--propagation", "private", "sh", "-c", OVERLAY, str(programs)]
    own = [f"--programs={programs}", f"--port={options.port}", f"--token-seconds={options.token_seconds}"]
    return [
        [sys.executable, str(absolute(__file__)), "tokens", str(home), *own],
        [*overlay, "/usr/sbin/dovecot", "-F", "-c", f"{home}/dovecot.conf"],
        [*overlay, f"/{MASTER}", "-c", f"{home}/postfix"],
    ]


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


def come_up(launched: list[processes.Process], ports: Ports) -> bool:
    end = time.monotonic() + START_WAIT_S
    for port in astuple(ports):
        while not listens(port):
            if time.monotonic() > end or not all(process.is_running() for process in launched):
                return False
            time.sleep(0.05)
    return True


def start(options: argparse.Namespace, ports: Ports) -> None:
    home = options.home
    if reason := obstacle(home, options.programs, ports):
        sys.exit(reason)
    os.umask(0o022)
    home.mkdir(parents=True, exist_ok=True)
    home.chmod(0o755)
    postfix.configure(home, ports, options.size)
    dovecot.configure(home, ports)
    # A Dovecot that had to be killed leaves this file, and counts as running until its process is reaped.
    (home / "run/master.pid").unlink(missing_ok=True)
    certificates.make(home)
    if not come_up(processes.launch(home, commands(options)), ports):
        processes.stop(home)
        sys.exit("did not start:\n" + "".join(path.read_text() for path in home.glob("*.log")))
    facts = {
        "host": HOST,
        "ports": asdict(ports),
        "ca": str(home / "ca.pem"),
        "password": PASSWORD,
        "accounts": ACCOUNTS,
        "oauth_only": OAUTH_ONLY,
        "token_url": f"http://{HOST}:{ports.oauth}/token",
    }
    print(json.dumps(facts, indent=1))


def main() -> None:
    options = parse()
    ports = Ports.starting_at(options.port)
    match options.command:
        case "start":
            start(options, ports)
        case "stop":
            processes.stop(options.home)
        case "tokens":
            tokens.serve(ports.oauth, options.token_seconds)


if __name__ == "__main__":
    main()

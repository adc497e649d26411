"""Measure the web tier's peak memory while many large requests come at once. Linux only.

cargo build --release -p centralita-node
python3 benches/bodies.py
"""

import argparse
import base64
import json
import re
import secrets
import socket
import subprocess
import tempfile
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

PATIENCE_S = 600
BODIES: dict[str, Callable[[], bytes]] = {
    "items": lambda: b'{"id":"1","text":"hi","x":[' + b",".join([b'{"a":0}'] * 1_700_000) + b"]}",
    "file": lambda: b'{"id":"1","file":{"name":"a","data":"' + base64.b64encode(secrets.token_bytes(10 << 20)) + b'"}}',
}


@dataclass
class Answer:
    status: int
    headers: dict[str, str]
    body: bytes


@dataclass
class Server:
    pid: int
    address: str
    cookie: str = ""

    def ask(self, path: str, body: bytes | None = None, headers: dict[str, str] | None = None) -> Answer:
        connection = HTTPConnection(self.address, timeout=PATIENCE_S)
        all_headers = {"origin": f"http://{self.address}", "cookie": self.cookie, **(headers or {})}
        try:
            connection.request("GET" if body is None else "POST", path, body, all_headers)
            response = connection.getresponse()
            return Answer(response.status, dict(response.getheaders()), response.read())
        finally:
            connection.close()

    def insist(self, path: str, **fields: object) -> Answer:
        """Repeat a step of the set-up while the node is starting."""
        for _ in range(100):
            answer = self.ask(path, json.dumps(fields).encode())
            if answer.status == 200:
                return answer
            time.sleep(0.2)
        raise SystemExit(f"{path}: {answer.body.decode()}")

    def call(self, path: str, **fields: object) -> Any:
        return json.loads(self.insist(path, **fields).body)

    def memory_mib(self, figure: str) -> int:
        lines = Path(f"/proc/{self.pid}/status").read_text().splitlines()
        return next(int(line.split()[1]) for line in lines if line.startswith(figure)) >> 10


def free_addresses() -> list[str]:
    with ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(2)]
        return [f"127.0.0.1:{one.getsockname()[1]}" for one in sockets]


@contextmanager
def fresh_server(binary: Path) -> Iterator[Server]:
    """One node with the tier on SQLite, and its administrator signed in."""
    node, web = free_addresses()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        log = stack.enter_context((folder / "log").open("w"))
        flags = f"serve --data data --shards 1 --listen {node} --web {web} --web-proxies 127.0.0.1".split()
        process = stack.enter_context(subprocess.Popen([binary, *flags], cwd=folder, stdout=log, stderr=log))
        stack.callback(process.kill)
        deadline = time.monotonic() + PATIENCE_S
        while not (link := re.search(r"/sign-in#([\w-]+)", (folder / "log").read_text())):
            if process.poll() is not None or time.monotonic() > deadline:
                raise SystemExit((folder / "log").read_text())
            time.sleep(0.1)
        server = Server(process.pid, web)
        server.insist("/sign-in/link", link=link[1])
        user = {"name": "Admin", "email": "admin@example.com", "password": secrets.token_hex()}
        server.cookie = server.insist("/sign-in/setup", link=link[1], company="Example", **user).headers["set-cookie"]
        yield server


def open_chat(server: Server) -> str:
    queue = server.call("/api/Admin/CreateQueue", settings={"name": "Support"})["id"]
    settings = {"address": "shop", "channel": "CHANNEL_CHAT", "to_queue": {"queues": [queue]}}
    touchpoint = server.call("/api/Admin/CreateTouchpoint", settings=settings)["id"]
    return f"/chat/{server.call('/api/entrances/save', touchpoint=touchpoint, channel='chat')['public_key']}"


def upload(server: Server, path: str, body: bytes, headers: dict[str, str]) -> list[int]:
    """The status of each attempt. As the widget does, it comes again when it is told to."""
    statuses = []
    deadline = time.monotonic() + PATIENCE_S
    while time.monotonic() < deadline:
        answer = server.ask(path, body, headers)
        statuses.append(answer.status)
        if answer.status != 429:
            break
        time.sleep(int(answer.headers["retry-after"]))
    return statuses


def measure(binary: Path, kind: str, count: int) -> str:
    body = BODIES[kind]()
    with fresh_server(binary) as server, ThreadPoolExecutor(count) as pool:
        chat = open_chat(server)
        tickets = [server.call(f"{chat}/session", visitor=secrets.token_hex())["ticket"] for _ in range(count)]
        # An address for each visitor, so that the cap limits them and not one client's share.
        visitors = [
            {"authorization": f"Bearer {ticket}", "x-forwarded-for": f"2001:db8:{number:x}::1"}
            for number, ticket in enumerate(tickets)
        ]
        before_mib, began = server.memory_mib("VmRSS"), time.monotonic()
        uploads = [pool.submit(upload, server, f"{chat}/upload", body, headers) for headers in visitors]
        slowest_health_s = 0.0
        while wait(uploads, timeout=0.05).not_done:
            asked = time.monotonic()
            server.ask("/health")
            slowest_health_s = max(slowest_health_s, time.monotonic() - asked)
        statuses = Counter(status for one in uploads for status in one.result())
        return (
            f"{count} x {kind}: {before_mib} MiB before, peak {server.memory_mib('VmHWM')} MiB, "
            f"{time.monotonic() - began:.1f} s, slowest /health {slowest_health_s:.2f} s, "
            f"answers {dict(sorted(statuses.items()))}"
        )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binary", type=Path, default=Path("target/release/centralita"))
    parser.add_argument("--at-once", type=int, default=20)
    parser.add_argument("--bodies", nargs="+", choices=list(BODIES), default=list(BODIES))
    args = parser.parse_args()
    for kind in args.bodies:
        print(measure(args.binary.resolve(), kind, args.at_once), flush=True)


if __name__ == "__main__":
    main()

"""Measure the cost of TLS and tokens from start to offer, in paired runs on three nodes.

cargo build --release -p centralita-node -p centralita-simulator
python3 benches/security.py
"""

import argparse
import json
import socket
import subprocess
import tempfile
from contextlib import ExitStack
from pathlib import Path
from statistics import median

TLS = "--tls-cert certs/node.crt --tls-key certs/node.key --tls-ca certs/ca.crt"
# Flags of the nodes, and of the load.
SETUPS = {
    "open": ("", ""),
    "TLS": (TLS, "--tls-ca certs/ca.crt"),
    "TLS and tokens": (
        f"{TLS} --token-keys keys.json",
        "--tls-ca certs/ca.crt --token-file load.jwt",
    ),
}


def free_addresses() -> list[str]:
    with ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(3)]
        return [f"127.0.0.1:{one.getsockname()[1]}" for one in sockets]


def cpu_s(pid: int) -> float:
    user, system = Path(f"/proc/{pid}/stat").read_text().split()[13:15]
    return (int(user) + int(system)) / 100


def measure(binaries: Path, setup: str, load: str) -> dict[str, float]:
    """Run one load on a new cluster."""
    node_flags, load_flags = SETUPS[setup]
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))

        def run(command: str) -> bytes:
            done = subprocess.run(f"{binaries}/{command}".split(), cwd=folder, capture_output=True, timeout=600)
            if done.returncode:
                raise SystemExit(f"{command}: {done.stderr.decode()}")
            return done.stdout

        run("centralita certs ca")
        run("centralita certs node --host 127.0.0.1")
        run("centralita token key --key load.key --keys keys.json")
        (folder / "load.jwt").write_bytes(run("centralita token issue --key load.key --role operator --name load"))
        addresses = free_addresses()
        members = " ".join(f"--member {n}={at}" for n, at in enumerate(addresses, 1))
        nodes = []
        for n in (1, 2, 3):
            serve = f"{binaries}/centralita serve --log error --shards 1 --node {n} --data {n} {members} {node_flags}"
            nodes.append(stack.enter_context(subprocess.Popen(serve.split(), cwd=folder, stdout=subprocess.DEVNULL)))
            stack.callback(nodes[-1].kill)
        run(f"centralita-sim load --target {','.join(addresses)} {load} --json report.json {load_flags}")
        latency = json.loads((folder / "report.json").read_text())["offer_latency_ms"]
        return {"median ms": latency["p50"], "p99 ms": latency["p99"], "CPU s": sum(cpu_s(node.pid) for node in nodes)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--binaries", type=Path, default=Path("target/release"))
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--load", default="--agents 100 --rate 200 --occupancy 0.4 --duration 8s")
    args = parser.parse_args()
    names = list(SETUPS)
    rounds = []
    for turn in range(args.rounds):
        order = names[turn % len(names) :] + names[: turn % len(names)]
        rounds.append({name: measure(args.binaries.resolve(), name, args.load) for name in order})
    for name in names:
        for figure in rounds[0][name]:
            ratios = [one[name][figure] / one["open"][figure] for one in rounds]
            value = median(one[name][figure] for one in rounds)
            print(f"{name:15} {figure:10} {median(ratios):.2f} ({min(ratios):.2f} to {max(ratios):.2f}) {value:.2f}")


if __name__ == "__main__":
    main()

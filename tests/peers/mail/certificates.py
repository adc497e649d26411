"""A private authority, and its certificate for localhost and 127.0.0.1."""

import subprocess
import sys
from pathlib import Path

NEW = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30"
LIMIT_S = 60


def make(home: Path) -> None:
    if (home / "cert.pem").exists():
        return
    _new(home, "Test mail CA", "-keyout ca.key -out ca.pem -addext keyUsage=keyCertSign")
    _new(
        home,
        "localhost",
        "-CA ca.pem -CAkey ca.key -keyout key.pem -out cert.pem -addext basicConstraints=critical,CA:FALSE"
        " -addext extendedKeyUsage=serverAuth -addext subjectAltName=DNS:localhost,IP:127.0.0.1",
    )


def _new(home: Path, name: str, options: str) -> None:
    line = [*NEW.split(), "-subj", f"/CN={name}", *options.split()]
    done = subprocess.run(line, cwd=home, capture_output=True, text=True, timeout=LIMIT_S)
    if done.returncode:
        sys.exit(f"openssl failed:\n{done.stderr}")

"""The string literals of Rust and JavaScript files, in which our tests have their fixtures."""

import re
from collections.abc import Iterator
from pathlib import Path

# Comments and characters are matched too, so that a quote in one begins no literal.
RUST = re.compile(
    rb"""//[^\n]*|'(?:\\.|[^\\'])'|\bb?r(?P<marks>\#*)"(?P<raw>.*?)"(?P=marks)|"(?P<escaped>(?:\\.|[^\\"])*)\"""",
    re.DOTALL,
)
JAVASCRIPT = re.compile(rb"""//[^\n]*|(?P<quote>["'`])(?P<escaped>(?:\\.|[^\\])*?)(?P=quote)""", re.DOTALL)
ESCAPE = re.compile(rb"\\(x[0-9a-fA-F]{2}|u\{[0-9a-fA-F]+\}|u[0-9a-fA-F]{4}|\n\s*|.)")
CONTROLS = {b"n": b"\n", b"r": b"\r", b"t": b"\t", b"0": b"\0"}


def literals(file: Path) -> Iterator[bytes]:
    for match in (RUST if file.suffix == ".rs" else JAVASCRIPT).finditer(file.read_bytes()):
        if match["escaped"]:
            yield ESCAPE.sub(unescape, match["escaped"])
        elif raw := match.groupdict().get("raw"):
            yield raw


def unescape(match: re.Match[bytes]) -> bytes:
    escape = match[1]
    if escape.startswith(b"\n"):
        return b""
    if len(escape) == 1:
        return CONTROLS.get(escape, escape)
    number = int(escape[1:].strip(b"{}"), 16)
    return bytes([number]) if escape.startswith(b"x") else chr(number).encode(errors="replace")

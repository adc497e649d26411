"""The output of a run, which several lanes write to."""

import threading
import time

_BEGAN = time.monotonic()
_LOCK = threading.Lock()


def elapsed_s() -> float:
    return time.monotonic() - _BEGAN


def clock(seconds: float) -> str:
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def show(text: str) -> None:
    with _LOCK:
        print(text, flush=True)


def step(text: str) -> None:
    show(f"== {clock(elapsed_s())} {text}")

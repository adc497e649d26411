"""The targets, and the fixtures that each starts from."""

import json
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .literals import literals

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
# libFuzzer takes no longer word.
WORD_BYTES_MAX = 64


@dataclass(frozen=True)
class Target:
    # Patterns of the files with its fixtures, beside those in `seeds/NAME`.
    fixtures: list[str]
    # Patterns of the parser's own files. Their literals are the fuzzer's dictionary.
    sources: list[str]
    # Turns a file of fixtures into inputs.
    inputs: Callable[[Path], Iterable[bytes]]
    input_bytes_max: int = 16 << 10


def files(patterns: list[str]) -> Iterator[Path]:
    for pattern in patterns:
        found = sorted(ROOT.glob(pattern))
        if not found:
            raise SystemExit(f"no file matches {pattern}: correct it in tests/fuzz/targets.py")
        yield from found


def texts(file: Path) -> Iterable[bytes]:
    return literals(file) if file.suffix in (".rs", ".js") else [file.read_bytes()]


def texts_with(*marks: bytes) -> Callable[[Path], Iterable[bytes]]:
    return lambda file: (text for text in texts(file) if any(mark in text for mark in marks))


def sip_messages(file: Path) -> Iterator[bytes]:
    """The tests have single headers, and descriptions with bars for line ends."""
    invite = (HERE / "seeds/sip/invite").read_bytes()
    for text in texts(file):
        if b"v=0" in text or b"SIP/2.0" in text:
            yield text.replace(b"|", b"\r\n")
        elif b": " in text:
            yield invite.replace(b"\r\n", b"\r\n" + text + b"\r\n", 1)


def answers(file: Path) -> Iterator[bytes]:
    """In the format of `src/bin/answers.rs`. A yes follows each answer, for a value that must be confirmed."""

    def written(channel: str, country: str, question: dict[str, Any], typed: str) -> bytes:
        settings = [question["expects"], channel, country, question.get("confirm", ""), question.get("dates", "")]
        fields = [*settings, question.get("text", ""), *(question.get("choices") or [])]
        return "\0".join(["\t".join(fields), typed, "yes"]).encode()

    text = file.read_text(encoding="utf-8")
    if file.suffix == ".jsonl":
        for case in map(json.loads, text.splitlines()):
            question = {"expects": case["kind"], "text": case["question"], "choices": case.get("choices")}
            yield written("chat", case["country"], question, case["typed"])
        return
    for block in text.split("\n\n"):
        lines = [line for line in block.splitlines() if not line.startswith("# ")]
        if lines:
            channel, country, settings = lines[0].split(" ", 2)
            for line in lines[1:]:
                yield written(channel, country, json.loads(settings), line.split(" => ")[0].replace("\\n", "\n"))


MAIL = "tier/channels/src/email/read"
TARGETS = {
    "mime": Target(
        ["tier/channels/tests/mail/*.rs", "tier/tests/mail/mail.test.js", "tier/tests/channels/set-aside.test.js"],
        [f"{MAIL}/*.rs", f"{MAIL}/mime/*.rs", f"{MAIL}/bounce/*.rs"],
        texts_with(b": "),
    ),
    "html": Target(["tier/channels/tests/mail/*.rs"], ["tier/channels/src/html/*.rs"], texts_with(b"<")),
    "tnef": Target([], [], texts),
    "quotes": Target(["tier/channels/tests/mail/folding.rs"], [f"{MAIL}/quotes/*.rs"], texts),
    "sip": Target(
        ["tier/voice/src/sip/tests.rs", "tier/voice/tests/sip/*.rs"], ["tier/voice/src/sip/**/*.rs"], sip_messages
    ),
    "rtp": Target([], [], texts, input_bytes_max=2 << 10),
    "wav": Target([], ["tier/audio/src/wav.rs"], texts, input_bytes_max=1 << 10),
    "csv": Target(
        [
            "tier/web/services/src/imports/samples/*.csv",
            "tier/tests/admin/imports*.test.js",
            "tier/bots/tests/bots/sheet.rs",
        ],
        ["tier/csv-reader/src/*.rs", "tier/web/services/src/imports/sheet/*.rs", "tier/bots/src/sheet.rs"],
        texts_with(b"\n"),
    ),
    "webhooks": Target(
        ["tier/channels/tests/messaging/webhooks.rs", "tier/channels/src/meta/json.rs"],
        ["tier/channels/src/whatsapp/*.rs", "tier/channels/src/messenger/read.rs", "tier/channels/src/sms/*.rs"],
        texts_with(b"{", b"[", b"&"),
    ),
    "templates": Target(
        ["tier/flows/src/template.rs", "tier/flows/tests/flows/*.rs", "tier/channels/src/whatsapp/templates.rs"],
        ["tier/flows/src/variable_name.rs", "tier/flows/src/rule_variables.rs"],
        texts_with(b"{"),
    ),
    "answers": Target(
        ["tier/messages/tests/store/answers/*.jsonl", "tier/messages/tests/store/answers/examples.txt"],
        ["tier/flows/src/answer/**/*.rs"],
        answers,
        input_bytes_max=2 << 10,
    ),
}


def seeds(name: str) -> set[bytes]:
    target = TARGETS[name]
    whole = {file.read_bytes() for file in (HERE / "seeds" / name).glob("*")}
    return whole | {seed for file in files(target.fixtures) for seed in target.inputs(file)}


def words(name: str) -> set[bytes]:
    """A long literal is a list of words."""
    found = [text for file in files(TARGETS[name].sources) for text in literals(file)]
    split = (word for text in found for word in (text.split() if len(text) > WORD_BYTES_MAX else [text]))
    return {word for word in split if 0 < len(word) <= WORD_BYTES_MAX}

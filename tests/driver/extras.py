"""Phases with builds or downloads of their own, which run only when named."""

from . import runners, tools
from .builds import BUILD, NODE_MODULES, VENV_TOOLS, pip
from .checkout import ROOT
from .checks import VOICE_TESTS
from .phase import Phase, command

_MODEL_FILE = ROOT / "target/peers/model/small.gguf"
_EMBEDDING_FILE = ROOT / "target/peers/model/embedding.gguf"
_MODEL = Phase(
    "set-up: small models",
    [
        pip("tests/peers/requirements.txt"),
        command(".venv/bin/python tests/peers/small_model.py", _MODEL_FILE),
        command(".venv/bin/python tests/peers/embedding_model.py", _EMBEDDING_FILE),
    ],
    after=[VENV_TOOLS],
    needs=[tools.LLAMA],
    count=None,
)

BOTS = Phase(
    "bots: a real language model",
    [
        command(
            "node --test --test-reporter=spec --test-concurrency=1 tests/bots/real-model/*.test.js",
            folder=ROOT / "tier",
            MODEL=str(_MODEL_FILE),
            EMBEDDING_MODEL=str(_EMBEDDING_FILE),
        )
    ],
    after=[NODE_MODULES, BUILD, _MODEL],
    needs=[tools.LLAMA],
    count=runners.node,
)

WHISPER_FILE = ROOT / "target/peers/model/whisper-tiny.bin"
WHISPER_MODEL = Phase(
    "set-up: a small Whisper model",
    [pip("tests/peers/requirements.txt"), command(".venv/bin/python tests/peers/whisper_model.py", WHISPER_FILE)],
    after=[VENV_TOOLS],
    needs=[tools.WHISPER],
    count=None,
)
LONG_VOICE_TESTS = Phase(
    "voice: long tests",
    [
        command(
            "node --test --test-concurrency=1 --test-reporter=spec",
            *sorted((ROOT / "tier/tests/voice/long").glob("*.test.js")),
            folder=ROOT / "tier",
            WHISPER_MODEL=str(WHISPER_FILE),
        )
    ],
    after=[*VOICE_TESTS.after, WHISPER_MODEL],
    tools=[*VOICE_TESTS.tools, tools.FIREFOX, tools.MINIO, tools.SPEECH_SAMPLES, tools.WHISPER],
    count=runners.node,
)

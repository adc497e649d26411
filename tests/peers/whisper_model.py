"""Fetches the smallest Whisper model, and writes it in the format of whisper.cpp, whose package has no converter."""

import argparse
import json
import struct
from collections.abc import Iterator
from pathlib import Path

import numpy
from huggingface_hub import snapshot_download
from small_model import Json, Tensor, read_tensors

MODEL = "openai/whisper-tiny"
MAGIC = b"lmgg"
FULL_PRECISION = 0
HALF_PRECISION = 1
# The settings in the file's header, in its order.
SIZES = [
    "vocab_size",
    *("max_source_positions", "d_model", "encoder_attention_heads", "encoder_layers"),
    *("max_target_positions", "d_model", "decoder_attention_heads", "decoder_layers"),
    "num_mel_bins",
]
# Applied one after another, these give the names of OpenAI's original tensors.
RENAMINGS = {
    ".layers.": ".blocks.",
    "self_attn": "attn",
    "encoder_attn": "cross_attn",
    "final_layer_norm": "mlp_ln",
    "encoder.layer_norm": "encoder.ln_post",
    "layer_norm": "ln",
    "q_proj": "query",
    "k_proj": "key",
    "v_proj": "value",
    "out_proj": "out",
    "fc1": "mlp.0",
    "fc2": "mlp.2",
    "embed_positions.weight": "positional_embedding",
    "embed_tokens": "token_embedding",
}


def integers(*values: int) -> bytes:
    return struct.pack(f"<{len(values)}i", *values)


def read_json(file: Path) -> Json:
    content: Json = json.loads(file.read_text(encoding="utf-8"))
    return content


def vocabulary(ids: dict[str, int]) -> Iterator[bytes]:
    """The source spells the bytes without a visible character as the characters from 256 on."""
    invisible = [byte for byte in range(256) if chr(byte) == " " or not chr(byte).isprintable()]
    original = dict(enumerate(invisible, start=256))
    yield integers(len(ids))
    for token in sorted(ids, key=ids.__getitem__):
        yield integers(len(token)) + token.translate(original).encode("latin-1")


def encoded(tensor: Tensor) -> bytes:
    name = tensor.name.removeprefix("model.")
    for theirs, ours in RENAMINGS.items():
        name = name.replace(theirs, ours)
    is_matrix = name.endswith(".weight") and tensor.values.ndim > 1
    values = tensor.values.astype("<f2" if is_matrix else "<f4")
    if ".conv" in name and not is_matrix:
        values = values.reshape(-1, 1)
    precision = HALF_PRECISION if is_matrix else FULL_PRECISION
    head = integers(values.ndim, len(name), precision, *reversed(values.shape))
    return head + name.encode() + bytes(values.tobytes())


def contents(source: Path) -> Iterator[bytes]:
    config = read_json(source / "config.json")
    yield MAGIC + integers(*(config[size] for size in SIZES), HALF_PRECISION)
    filters = numpy.array(read_json(source / "preprocessor_config.json")["mel_filters"], dtype="<f4")
    yield integers(*filters.shape) + filters.tobytes()
    yield from vocabulary(read_json(source / "vocab.json"))
    yield from map(encoded, read_tensors(source / "model.safetensors", unused=("proj_out.",)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path, help="the model file; nothing is done if it exists")
    file: Path = parser.parse_args().file
    if file.exists():
        return
    wanted = ["config.json", "preprocessor_config.json", "vocab.json", "model.safetensors"]
    source = snapshot_download(MODEL, allow_patterns=wanted, local_dir=file.parent / "whisper-source")
    unfinished = file.with_suffix(".part")
    unfinished.write_bytes(b"".join(contents(Path(source))))
    unfinished.rename(file)


if __name__ == "__main__":
    main()

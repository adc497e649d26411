"""Checks requests against the types of OpenAI's own library. They come as JSON on stdin; their faults go to stdout."""

import json
import sys
from collections.abc import Iterator

from openai.types.chat.completion_create_params import CompletionCreateParamsNonStreaming
from pydantic import TypeAdapter, ValidationError

COMPLETION = TypeAdapter(CompletionCreateParamsNonStreaming)


def unfold(value: object) -> object:
    """The library declares lists as iterables, whose items pydantic checks only when they are read."""
    if isinstance(value, dict):
        return {name: unfold(inner) for name, inner in value.items()}
    if isinstance(value, list | Iterator):
        return [unfold(inner) for inner in value]
    return value


faults = []
for request in json.load(sys.stdin):
    try:
        # Unknown fields are dropped, and values of a similar type are converted.
        if unfold(COMPLETION.validate_python(request)) != request:
            faults.append(f"an unknown or mistyped field in {request}")
    except ValidationError as error:
        faults.append(str(error))
json.dump(faults, sys.stdout)

"""Holds requests against an OpenAPI specification. They come as JSON on stdin; their faults go to stdout."""

import base64
import json
import sys
from urllib.parse import parse_qsl, urlsplit

from openapi_core import OpenAPI
from openapi_core.exceptions import OpenAPIError
from openapi_core.testing import MockRequest

specification, server = sys.argv[1:]
api = OpenAPI.from_file_path(specification)
faults = []
for request in json.load(sys.stdin):
    address = urlsplit(request["url"])
    try:
        api.validate_request(
            MockRequest(
                server,
                request["method"],
                address.path,
                args=dict(parse_qsl(address.query)),
                headers={name.title(): value for name, value in request["headers"].items()},
                data=base64.b64decode(request["body"]),
                content_type=request["headers"].get("content-type", ""),
            )
        )
    except OpenAPIError as error:
        faults.append(f"{request['method']} {address.path}: {error}: {error.__cause__}")
json.dump(faults, sys.stdout)

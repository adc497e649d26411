"""Holds exchanges against an OpenAPI description. Both come as JSON on stdin; the faults go to stdout."""

import json
import sys
from urllib.parse import parse_qsl, urlsplit

from openapi_core import OpenAPI
from openapi_core.exceptions import OpenAPIError
from openapi_core.testing import MockRequest, MockResponse
from werkzeug.datastructures import MultiDict

given = json.load(sys.stdin)
api = OpenAPI.from_dict(given["description"])
faults = []
for one in given["exchanges"]:
    address = urlsplit(one["url"])
    request = MockRequest(
        f"{address.scheme}://{address.netloc}",
        one["method"],
        address.path,
        args=MultiDict(parse_qsl(address.query)),
        headers={"Authorization": "Bearer key"},
        data=one["request"].encode(),
    )
    try:
        if one["status"] < 400:
            api.validate_request(request)
        api.validate_response(request, MockResponse(one["answer"].encode(), status_code=one["status"]))
    except OpenAPIError as error:
        faults.append(f"{one['method']} {one['url']}: {error}: {error.__cause__}"[:1000])
json.dump(faults, sys.stdout)

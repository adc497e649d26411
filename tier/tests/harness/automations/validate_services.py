"""Checks requests with other people's libraries. They come as JSON on stdin; the objections go to stdout.

python-zendesk is generated from Zendesk's OpenAPI file, slack_sdk is Slack's own, and oauthlib implements RFC 6749.
None of them opens a connection here.
"""

import inspect
import json
import re
import sys
from types import SimpleNamespace
from urllib.parse import parse_qsl, urlsplit

from oauthlib.oauth2 import BackendApplicationServer, RequestValidator
from slack_sdk import WebClient, WebhookClient
from zendesk import models

# Each operation has its model, and the fields that Zendesk's reference describes but the model lacks.
ZENDESK_OPERATIONS = {
    "POST tickets": ("TicketCreateRequest", {"metadata", "requester"}),
    "PUT tickets/ID": ("TicketUpdateRequest", {"metadata", "brand_id", "ticket_form_id"}),
    "POST users": ("UserRequest", set()),
    "GET tickets": ("ListTicketsRequest", set()),
    "GET tickets/ID": ("ShowTicketRequest", set()),
    "GET tickets/ID/audits": ("ListAuditsForTicketRequest", {"sort_order"}),
    "GET users": ("ListUsersRequest", set()),
    "GET users/search": ("SearchUsersRequest", set()),
    "GET groups": ("ListGroupsRequest", set()),
    "GET brands": ("ListBrandsRequest", set()),
    "GET ticket_forms": ("ListTicketFormsRequest", set()),
}


def dropped_fields(sent, parsed):
    for name, value in sent.items():
        if name not in parsed:
            yield name
        elif isinstance(value, dict):
            yield from dropped_fields(value, parsed[name])


def check_zendesk(request):
    path = request["path"].removeprefix("/api/v2/")
    if path == "users/me":
        return
    name, documented = ZENDESK_OPERATIONS[request["method"] + " " + re.sub(r"\d+", "ID", path)]
    model = getattr(models, name)
    if request["method"] == "GET":
        sent = dict(parse_qsl(urlsplit(request["url"]).query))
        sent.update(("ticket_id", number) for number in re.findall(r"\d+", path))
        parsed = model.model_validate(sent)
    else:
        sent = request["body"]
        parsed = model.model_validate_json(request["text"], strict=True)
    if unknown := set(dropped_fields(sent, parsed.model_dump(by_alias=True))) - documented:
        raise ValueError(f"unknown fields {sorted(unknown)}")


def check_slack(request):
    api_method = request["path"].removeprefix("/api/").replace(".", "_")
    is_webhook = request["path"].startswith("/services/")
    signature = inspect.signature(WebhookClient.send if is_webhook else getattr(WebClient, api_method))
    if unknown := signature.bind(None, **request["body"]).arguments.get("kwargs"):
        raise ValueError(f"unknown fields {sorted(unknown)}")


class AnyClient(RequestValidator):
    """Leaves secrets and scopes to the stand-in, so that oauthlib judges the form of the request."""

    def authenticate_client(self, request):
        request.client = SimpleNamespace(client_id=request.client_id or "any")
        return True

    def get_default_scopes(self, *_):
        return []

    def validate_grant_type(self, *_):
        return True

    def validate_scopes(self, *_):
        return True

    def save_bearer_token(self, *_):
        pass


def check_token(request):
    server = BackendApplicationServer(AnyClient())
    address = "https://tokens.test" + request["url"]
    _, body, status = server.create_token_response(address, request["method"], request["text"], request["headers"])
    if status != 200:
        raise ValueError(body)


objections = []
for request in json.load(sys.stdin):
    try:
        if "/oauth" in request["path"]:
            check_token(request)
        elif request["path"].startswith("/api/v2/"):
            check_zendesk(request)
        else:
            check_slack(request)
    except (TypeError, ValueError) as error:
        objections.append(f"{request['method']} {request['path']}: {error}")
json.dump(objections, sys.stdout)

"""Asks Twilio's and Meta's own libraries what they would sign or send. It opens no connection."""

import json
import sys
from urllib.parse import parse_qsl, urlencode, urlsplit


def twilio_signature(secret, url, body, settings_header):
    from twilio.request_validator import RequestValidator, get_signature_algorithm

    fields = dict(parse_qsl(body, keep_blank_values=True))
    return RequestValidator(secret).compute_signature(url, fields, get_signature_algorithm(settings_header))


def twilio_reads(account_sid, number):
    """The addresses at which the library reads an account and one of its numbers."""
    from twilio.http.response import Response
    from twilio.rest import Client

    addresses = []

    class Recorder:
        def request(self, _method, url, params=None, **_):
            addresses.append(f"{urlsplit(url).path}?{urlencode(params or {})}".rstrip("?"))
            return Response(200, '{"records": []}')

    account = Client(account_sid, "token", http_client=Recorder()).api.v2010.accounts(account_sid)
    account.messages.page(page_size=1)
    account.fetch()
    if number.startswith("+"):
        account.incoming_phone_numbers.page(phone_number=number)
    else:
        account.short_codes.page(short_code=number)
    return addresses


def meta_proof(app_secret, token):
    from facebook_business.session import FacebookSession

    return FacebookSession(app_secret=app_secret, access_token=token).requests.params["appsecret_proof"]


FUNCTIONS = {function.__name__: function for function in (twilio_signature, twilio_reads, meta_proof)}
json.dump([FUNCTIONS[sys.argv[1]](*arguments) for arguments in json.load(sys.stdin)], sys.stdout)

"""The one imitation: tokens for clients, and their introspection (RFC 7662) for Dovecot."""

import http.server
import json
import secrets
import socketserver
import time
import urllib.parse
from dataclasses import dataclass, field

from .site import ACCOUNTS, HOST, OAUTH_ONLY, PASSWORD

# The field that names the account, for each kind of grant.
ACCOUNT_FIELDS = {"refresh_token": "refresh_token", "client_credentials": "client_id"}


@dataclass
class Token:
    account: str = ""
    ends_at: float = 0


@dataclass(frozen=True)
class Answer:
    status: int
    body: dict[str, object] = field(default_factory=dict)


class Issuer:
    def __init__(self, token_seconds: int) -> None:
        self._token_seconds = token_seconds
        self._tokens: dict[str, Token] = {}

    def answer(self, path: str, form: dict[str, str]) -> Answer:
        match path:
            case "/token":
                return self._issue(form)
            case "/introspect":
                token = self._tokens.get(form.get("token", ""), Token())
                return Answer(200, {"active": time.time() < token.ends_at, "email": token.account})
            case "/expire":
                for token in list(self._tokens.values()):
                    token.ends_at = 0
                return Answer(200)
        return Answer(404)

    def _issue(self, form: dict[str, str]) -> Answer:
        if form.get("client_secret") != PASSWORD:
            return Answer(401, {"error": "invalid_client"})
        account = form.get(ACCOUNT_FIELDS.get(form.get("grant_type", ""), ""), "")
        if account not in [*ACCOUNTS, OAUTH_ONLY]:
            return Answer(400, {"error": "invalid_grant"})
        text = secrets.token_urlsafe(96)
        self._tokens[text] = Token(account, time.time() + self._token_seconds)
        return Answer(200, {"access_token": text, "token_type": "Bearer", "expires_in": self._token_seconds})


class Server(socketserver.ThreadingTCPServer):
    """Unlike the library's HTTP server, it looks up no name."""

    allow_reuse_address = True
    daemon_threads = True


def serve(port: int, token_seconds: int) -> None:
    issuer = Issuer(token_seconds)

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            form = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
            answer = issuer.answer(self.path, dict(urllib.parse.parse_qsl(form)))
            body = json.dumps(answer.body).encode()
            self.send_response(answer.status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

    Server((HOST, port), Handler).serve_forever()

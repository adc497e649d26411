"""A company on the web tier: an administrator at the staff's Service, and an app at the customers'."""

import json
import secrets
import ssl
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager

from .shell import Failed, Json, background, say, until
from .site import Site

STAFF, PUBLIC = "https://centralita-web", "https://centralita-public"
ATTEMPTS_MAX, MESSAGES_MAX, MESSAGES_PER_THREAD = 10, 3000, 10


class Company:
    def __init__(self, site: Site) -> None:
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=site.keys / "ca.crt"))
        self.browser = urllib.request.build_opener(tls, urllib.request.HTTPCookieProcessor())
        # Thread and text of each acknowledged message.
        self.sent: list[tuple[str, str]] = []
        self.retries = 0
        account = site.ctl("create", "account", "Example").strip()
        link = site.exec("centralita-web", "centralita", "store", "link", "--account", account).strip().split("#")[1]
        user = {"name": "Admin", "email": "admin@example.com", "password": secrets.token_hex()}
        self._post(f"{STAFF}/sign-in/setup", {"link": link, "company": "Example", **user}, Origin=STAFF)
        self.domain = ""
        self.domain = self.staff("Admin/CreateDomain", settings={"name": "Shop"})["id"]
        queue = self.staff("Admin/CreateQueue", settings={"name": "Support"})["id"]
        app = {"address": "app", "channel": "CHANNEL_DIGITAL_CONNECT", "simplified": {"queues": [queue]}}
        touchpoint = self.staff("Admin/CreateTouchpoint", settings=app)["id"]
        self.staff("entrances/save", touchpoint=touchpoint, channel="digital_connect", settings={})
        self.key = self.staff("entrances/renew", touchpoint=touchpoint)["api_key"]

    def staff(self, method: str, **fields: object) -> Json:
        return self._post(f"{STAFF}/api/{method}?domain={self.domain}", fields, Origin=STAFF)

    def app(self, method: str, **fields: object) -> Json:
        return self._post(f"{PUBLIC}/apps/v1/{method}", fields, Authorization=f"Bearer {self.key}")

    @contextmanager
    def writing(self) -> Iterator[None]:
        """New customers write, one message a second."""
        stop = threading.Event()

        def write() -> None:
            for number in range(MESSAGES_MAX):
                text = secrets.token_hex(8)
                if number % MESSAGES_PER_THREAD == 0:
                    thread = self.app("Start", customer={"id": text})["id"]
                self.app("Send", thread=thread, id=text, text=text)
                self.sent.append((thread, text))
                if stop.wait(1):
                    return

        writer = background(write)
        try:
            yield
        finally:
            stop.set()
        until("the customers have stopped writing", lambda: not writer.is_alive())

    def check_messages(self) -> None:
        threads = dict(self.sent)
        for thread in threads:
            stored = self.app("ListMessages", thread=thread)["messages"]
            texts = [message["text"] for message in stored if message["author"] == "customer"]
            expected = [text for own, text in self.sent if own == thread]
            assert texts[: len(expected)] == expected and len(set(texts)) == len(texts), (thread, texts, expected)
        until(
            "their conversations are routed", lambda: len(self.staff("live")["conversations"]["rows"]) >= len(threads)
        )
        say(f"{len(self.sent)} messages in {len(threads)} threads are stored once, in order; {self.retries} retries")

    def _post(self, url: str, body: Json, **headers: str) -> Json:
        request = urllib.request.Request(url, json.dumps(body).encode(), headers)
        for _ in range(ATTEMPTS_MAX):
            try:
                with self.browser.open(request, timeout=35) as response:
                    return json.load(response) or {}
            except OSError as error:
                if isinstance(error, urllib.error.HTTPError) and error.code != 503:
                    raise Failed(f"{url}: {error.code} {error.read().decode()}") from error
                say(f"retry of {url}: {error}")
            self.retries += 1
            time.sleep(1)
        raise Failed(f"{url}: no answer in {ATTEMPTS_MAX} attempts")

"""A customer's mail program, on Python's own SMTP, IMAP and MIME. It reads one order as JSON, and prints its result."""

import base64
import email
import email.policy
import email.utils
import imaplib
import json
import smtplib
import ssl
import sys
from email.message import EmailMessage

order = json.load(sys.stdin)
server = order["server"]


def compose(mail):
    if "raw" in mail:
        return base64.b64decode(mail["raw"])
    message = EmailMessage(policy=email.policy.SMTP)
    headers = {"Date": email.utils.formatdate(), "Message-ID": mail["id"], "From": mail["from"], "To": mail["to"]}
    for name, value in {**headers, "Cc": mail.get("cc"), "Subject": mail["subject"], **mail.get("headers", {})}.items():
        if value:
            message[name] = value
    message.set_content(mail["text"])
    if "html" in mail:
        message.add_alternative(mail["html"], subtype="html")
    for name, content in mail.get("files", {}).items():
        message.add_attachment(base64.b64decode(content), "application", "octet-stream", filename=name)
    return message.as_bytes()


def send():
    with smtplib.SMTP(server["host"], server["ports"]["smtp"], local_hostname="client.test", timeout=60) as smtp:
        for mail in order["mails"]:
            given = email.utils.getaddresses([mail["to"], mail.get("cc", "")])
            recipients = [address for _, address in given if address]
            smtp.sendmail(mail.get("returnPath", email.utils.parseaddr(mail["from"])[1]), recipients, compose(mail))


def describe(raw):
    message = email.message_from_bytes(raw, policy=email.policy.default)
    text, html = (message.get_body([kind]) for kind in ["plain", "html"])
    files = [part for part in message.walk() if part.get_filename() or part["Content-ID"]]
    return {
        "headers": {name.lower(): str(value) for name, value in message.items()},
        "text": text.get_content().replace("\r\n", "\n") if text else "",
        "html": html.get_content() if html else "",
        "files": [
            {
                "name": part.get_filename(),
                "type": part.get_content_type(),
                "cid": part["Content-ID"],
                "data": base64.b64encode(part.get_payload(decode=True) or b"").decode(),
            }
            for part in files
        ],
    }


def sign_in():
    tls = ssl.create_default_context(cafile=server["ca"])
    imap = imaplib.IMAP4_SSL(server["host"], server["ports"]["imaps"], ssl_context=tls, timeout=60)
    imap.login(order["account"], server["password"])
    return imap


def append():
    with sign_in() as imap:
        imap.append(order["folder"], None, None, base64.b64decode(order["append"]))


def read():
    with sign_in() as imap:
        imap.select(order.get("folder", "INBOX"), readonly=True)
        query = ["SUBJECT", json.dumps(order["subject"])] if order.get("subject") else ["ALL"]
        uids = b",".join(imap.uid("SEARCH", *query)[1][0].split())
        parts = imap.uid("FETCH", uids, "(BODY.PEEK[])")[1] if uids else []
        return [describe(part[1]) for part in parts if isinstance(part, tuple)]


json.dump(send() if "mails" in order else append() if "append" in order else read(), sys.stdout)

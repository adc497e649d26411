"""The accounts, system users and ports that the servers share."""

from dataclasses import dataclass

HOST = "127.0.0.1"
PASSWORD = "secret"
ACCOUNTS = ["support@centre.test", "sales@centre.test", "ana@customer.test", "ben@customer.test", "desk@other.test"]
OAUTH_ONLY = "modern@centre.test"

# Users that every Debian has, so that none is created.
POSTFIX_USER = "mail"
POSTFIX_GROUP = "news"
DOVECOT_USER = "daemon"
LOGIN_USER = "nobody"
MAIL_USER = "backup"


@dataclass(frozen=True)
class Ports:
    imap: int
    imaps: int
    smtp: int
    submission: int
    submissions: int
    oauth: int

    @classmethod
    def starting_at(cls, first: int) -> "Ports":
        return cls(*range(first, first + 6))

"""The folders and configuration of Postfix. It has no SMTP client, so no mail can leave, and it looks up no names."""

import os
import shutil
import time
from pathlib import Path

from .site import ACCOUNTS, OAUTH_ONLY, POSTFIX_GROUP, POSTFIX_USER, Ports

QUEUES = ["active", "bounce", "corrupt", "defer", "deferred", "flush", "hold", "incoming", "private", "public", "trace"]


def configure(home: Path, ports: Ports, size: int) -> None:
    for name in ["postfix", "queue/pid"]:
        (home / name).mkdir(parents=True, exist_ok=True)
    for folder in [home / "data", *(home / "queue" / name for name in QUEUES)]:
        folder.mkdir(exist_ok=True)
        shutil.chown(folder, POSTFIX_USER)
    known = ", ".join(f"{user}={user}" for user in [*ACCOUNTS, OAUTH_ONLY, "gone@customer.test", "slow@customer.test"])
    (home / "postfix/main.cf").write_text(f"""compatibility_level = 3.6
queue_directory = {home}/queue
data_directory = {home}/data
meta_directory = {home}/postfix
maillog_file = {home}/postfix.log
maillog_file_prefixes = {home}
mail_owner = {POSTFIX_USER}
setgid_group = {POSTFIX_GROUP}
myhostname = mail.centre.test
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
mynetworks =
mydestination =
alias_maps =
alias_database =
notify_classes =
in_flow_delay = 0
default_transport = error:this server relays nowhere
relay_transport = error:this server relays nowhere
local_transport = error:this server has no local users
smtpd_peername_lookup = no
lmtp_dns_support_level = disabled
smtpd_relay_restrictions = reject_unauth_destination
smtpd_recipient_restrictions = check_recipient_access inline:{{ {{later@customer.test = 450 4.2.1 Try again later}} }}
virtual_mailbox_domains = centre.test customer.test other.test
virtual_mailbox_maps = inline:{{ {known} }}
smtpd_sender_login_maps = $virtual_mailbox_maps
virtual_transport = lmtp:unix:private/dovecot
transport_maps = inline:{{ slow@customer.test=lmtp:unix:private/nobody-listens }}
recipient_delimiter = +
message_size_limit = {size}
virtual_mailbox_limit = 0
delay_warning_time = 1s
queue_run_delay = 2s
minimal_backoff_time = 2s
smtpd_error_sleep_time = 0
smtpd_tls_security_level = may
smtpd_tls_chain_files = {home}/key.pem {home}/cert.pem
smtpd_tls_auth_only = yes
smtpd_sasl_type = dovecot
smtpd_sasl_path = private/auth
""")
    signed_in = (
        "-o smtpd_sasl_auth_enable=yes -o smtpd_client_restrictions=permit_sasl_authenticated,reject"
        " -o smtpd_sender_restrictions=reject_sender_login_mismatch"
    )
    (home / "postfix/master.cf").write_text(f"""127.0.0.1:{ports.smtp} inet n - n - - smtpd
127.0.0.1:{ports.submission} inet n - n - - smtpd -o smtpd_tls_security_level=encrypt {signed_in}
127.0.0.1:{ports.submissions} inet n - n - - smtpd -o smtpd_tls_wrappermode=yes {signed_in}
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
tlsmgr unix - - n 1000? 1 tlsmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
flush unix n - n 1000? 0 flush
proxymap unix - - n - - proxymap
error unix - - n - - error
retry unix - - n - - error
lmtp unix - - n - - lmtp
anvil unix - - n - 1 anvil
scache unix - - n - 1 scache
postlog unix-dgram n - n - 1 postlogd
""")
    # Postfix waits while its configuration is younger than a second.
    os.utime(home / "postfix/main.cf", (time.time() - 10,) * 2)

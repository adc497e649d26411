"""The folders and configuration of Dovecot."""

import grp
import pwd
import secrets
import shutil
from pathlib import Path

from .site import ACCOUNTS, DOVECOT_USER, LOGIN_USER, MAIL_USER, OAUTH_ONLY, PASSWORD, POSTFIX_USER, Ports


def _group_of(user: str) -> str:
    return grp.getgrgid(pwd.getpwnam(user).pw_gid).gr_name


def configure(home: Path, ports: Ports) -> None:
    (home / "mail").mkdir(exist_ok=True)
    shutil.chown(home / "mail", MAIL_USER)
    users = [f"{user}:{{PLAIN}}{PASSWORD}::::::" for user in ACCOUNTS]
    users.append(f"{OAUTH_ONLY}:{{PLAIN}}{secrets.token_hex()}::::::")
    (home / "users").write_text("\n".join(users) + "\n")
    (home / "oauth2.conf").write_text(f"""introspection_url = http://127.0.0.1:{ports.oauth}/introspect
introspection_mode = post
username_attribute = email
active_attribute = active
active_value = true
""")
    (home / "dovecot.conf").write_text(f"""base_dir = {home}/run
state_dir = {home}/state
import_environment = $import_environment DOVECOT_HOSTNAME DOVECOT_HOSTDOMAIN
log_path = {home}/dovecot.log
hostname = mail.centre.test
postmaster_address = postmaster@centre.test
protocols = imap lmtp
listen = 127.0.0.1
ssl = required
ssl_cert = <{home}/cert.pem
ssl_key = <{home}/key.pem
default_internal_user = {DOVECOT_USER}
default_internal_group = {_group_of(DOVECOT_USER)}
default_login_user = {LOGIN_USER}
first_valid_uid = 1
mail_uid = {MAIL_USER}
mail_gid = {_group_of(MAIL_USER)}
mail_home = {home}/mail/%u
mail_location = maildir:~/Maildir
mail_max_userip_connections = 15
recipient_delimiter = +
auth_mechanisms = plain login xoauth2 oauthbearer
auth_failure_delay = 0
auth_verbose = yes
passdb {{
  driver = oauth2
  mechanisms = xoauth2 oauthbearer
  args = {home}/oauth2.conf
}}
passdb {{
  driver = passwd-file
  mechanisms = plain login
  args = {home}/users
}}
userdb {{
  driver = passwd-file
  args = {home}/users
}}
namespace inbox {{
  inbox = yes
  separator = /
  mailbox Enviados {{
    special_use = \\Sent
    auto = subscribe
  }}
  mailbox "Correo electrónico no deseado" {{
    special_use = \\Junk
    auto = subscribe
  }}
}}
service imap-login {{
  inet_listener imap {{
    port = {ports.imap}
  }}
  inet_listener imaps {{
    port = {ports.imaps}
  }}
}}
service auth {{
  unix_listener {home}/queue/private/auth {{
    user = {POSTFIX_USER}
  }}
}}
service lmtp {{
  unix_listener {home}/queue/private/dovecot {{
    user = {POSTFIX_USER}
  }}
}}
service stats {{
  unix_listener stats-writer {{
    mode = 0666
  }}
}}
# All clients have one address: a wrong password must not slow the others down.
service anvil {{
  unix_listener anvil-auth-penalty {{
    mode = 0
  }}
}}
""")

//! The customer behind an e-mail that a web form, a group address or a marketplace has passed on (RFC 5322, 3.6.2).

use super::read::{Mail, Mailbox};
use super::settings::{self, Settings};

/// The person who wrote an e-mail, if that is not the one in `From`.
pub(super) fn writer(settings: &Settings, mail: &Mail) -> Option<Mailbox> {
    let is_person = |mailbox: &&Mailbox| {
        settings::address(&mailbox.address).is_ok()
            && !settings.is_own(&mailbox.address)
            && !is_list(mail, mailbox)
    };
    let mut candidates: Vec<&Mailbox> = mail.reply_to.iter().filter(is_person).collect();
    if !mail.from.iter().any(|from| is_person(&from)) {
        candidates.extend(mail.relay.original_from.iter().filter(is_person));
    }
    let includes_sender = mail.from.iter().any(|from| candidates.iter().any(|one| is_same(one, from)));
    if includes_sender || mail.bounce.is_some() {
        return None;
    }
    let writer = candidates.first()?;
    Some(Mailbox { name: name(mail, writer).to_owned(), address: writer.address.clone() })
}

fn is_same(one: &Mailbox, other: &Mailbox) -> bool {
    one.address.eq_ignore_ascii_case(&other.address)
}

/// Many lists put their own address into `Reply-To`.
fn is_list(mail: &Mail, mailbox: &Mailbox) -> bool {
    if !mail.relay.list_address.is_empty() {
        return mailbox.address.eq_ignore_ascii_case(&mail.relay.list_address);
    }
    !mail.list_id.is_empty() && mail.to.iter().chain(&mail.cc).any(|to| is_same(to, mailbox))
}

/// The name in `From` is the service's, unless it reads like `'Ana Ruiz' via Help`.
fn name<'a>(mail: &'a Mail, writer: &'a Mailbox) -> &'a str {
    let original = mail.relay.original_from.as_ref().filter(|original| is_same(original, writer));
    if let Some(named) = [writer].into_iter().chain(original).find(|one| !one.name.is_empty()) {
        return &named.name;
    }
    let around_via = mail.from.first().and_then(|from| from.name.rsplit_once(" via "));
    around_via.map_or("", |(name, _)| name.trim_matches('\''))
}

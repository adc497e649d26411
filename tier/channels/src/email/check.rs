//! The test of a mailbox or e-mail connection. It sends no e-mail and changes nothing.

use super::imap::sent_copy;
use super::login::Account;
use super::settings::Settings;
use outside::{Cause, Checklist, Fault};

/// Tests reading and sending.
pub(super) async fn mailbox(account: Account<'_>, checklist: &mut Checklist) -> Result<(), Fault> {
    let settings = account.settings;
    account.forget_token();
    let mut connection = checklist.verify("mail.inbox", account.inbox().await)?.connection;
    checklist.found(settings.user());
    if settings.needs_sent_copy() {
        if let Some(name) = sent_copy::find_folder(&mut connection).await? {
            checklist.verified("mail.sent_folder");
            checklist.found(&name);
        } else {
            checklist.not_verified("mail.sent_folder");
        }
    }
    connection.close().await;
    sending(account, checklist).await?;
    if !settings.aliases.is_empty() {
        checklist.not_verified("mail.aliases");
    }
    inbox_owner(settings, checklist)
}

/// Tests sending.
pub(super) async fn sending(account: Account<'_>, checklist: &mut Checklist) -> Result<(), Fault> {
    let settings = account.settings;
    let session = checklist.verify("mail.smtp", account.submission().await)?;
    if session.is_signed_in {
        checklist.verified("mail.smtp_sign_in");
        checklist.found(settings.sending_user());
    } else {
        checklist.not_verified("mail.smtp_sign_in");
    }
    checklist.verify("mail.sender", session.test_sender(&settings.address).await)?;
    checklist.found(&settings.address);
    checklist.not_verified("mail.delivery");
    if settings.uses_google_oauth() {
        checklist.not_verified("mail.google_client");
    }
    Ok(())
}

/// IMAP opens the inbox of the user name, regardless of the address.
fn inbox_owner(settings: &Settings, checklist: &mut Checklist) -> Result<(), Fault> {
    const CHECK: &str = "mail.own_inbox";
    let (user, address) = (settings.user(), &settings.address);
    if settings.is_own(user) {
        checklist.verified(CHECK);
    } else if user.parse::<lettre::Address>().is_ok() {
        let fault = Cause::OtherInbox.with(format!("the user name is {user}, and the address is {address}"));
        return checklist.verify(CHECK, Err(fault));
    } else {
        checklist.not_verified(CHECK);
    }
    Ok(())
}

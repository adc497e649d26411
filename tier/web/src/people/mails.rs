//! The mails that bring a user the link for choosing a password.

use crate::{Problem, Result, SystemMailer};
use messages::staff::people::Language;
use messages::staff::people::password_links::TriggerEvent;
use messages::staff::users::User;
use messages::wording;
use std::time::Duration;

/// A page waits a little longer than this for its call.
const SEND_MAX: Duration = Duration::from_secs(10);

/// The address of a link. Its secret is in the fragment, which stays out of requests and logs.
pub(crate) fn address(pages: &str, secret: &str, language: Language) -> String {
    format!("{pages}/sign-in?language={}#password={secret}", language.word())
}

/// A mail to a user.
pub(crate) struct Mail<'a> {
    pub(crate) to: &'a User,
    pub(crate) trigger_event: TriggerEvent,
    pub(crate) language: Language,
    /// The name of the domain that an invitation is to.
    pub(crate) company: &'a str,
    pub(crate) link: &'a str,
}

impl Mail<'_> {
    fn subject(&self) -> String {
        let company = self.company;
        match (self.trigger_event, self.language) {
            (TriggerEvent::Invitation, Language::English) => format!("Your invitation to {company}"),
            (TriggerEvent::Invitation, Language::Spanish) => format!("Tu invitación a {company}"),
            (TriggerEvent::Reset, Language::English) => "A new password for Centralita".to_owned(),
            (TriggerEvent::Reset, Language::Spanish) => "Una contraseña nueva para Centralita".to_owned(),
        }
    }

    fn text(&self) -> String {
        let Self { to: User { name, email, .. }, company, link, .. } = self;
        match (self.trigger_event, self.language) {
            (TriggerEvent::Invitation, Language::English) => format!(
                "Hello {name},\n\n{company} invites you to its contact centre. Choose a password to begin:\n\n\
                 {link}\n\nThe link works once, within 7 days. You will sign in as {email}.\n"
            ),
            (TriggerEvent::Invitation, Language::Spanish) => format!(
                "Hola, {name}:\n\n{company} te invita a su centro de contacto. Elige una contraseña para empezar:\n\n\
                 {link}\n\nEl enlace sirve una vez, durante 7 días. Iniciarás sesión como {email}.\n"
            ),
            (TriggerEvent::Reset, Language::English) => format!(
                "Hello {name},\n\nChoose a new password for {email}:\n\n{link}\n\n\
                 The link works once, within an hour. If you do not need it, ignore this mail: your password stays.\n"
            ),
            (TriggerEvent::Reset, Language::Spanish) => format!(
                "Hola, {name}:\n\nElige una contraseña nueva para {email}:\n\n{link}\n\n\
                 El enlace sirve una vez, durante una hora. Si no lo necesitas, ignora este correo: tu contraseña no \
                 cambia.\n"
            ),
        }
    }

    pub(crate) async fn send(&self, mailer: &SystemMailer) -> Result {
        let (subject, text) = (self.subject(), self.text());
        let cause = match tokio::time::timeout(SEND_MAX, mailer.send(&self.to.email, &subject, &text)).await {
            Ok(Ok(())) => return Ok(()),
            Ok(Err(fault)) => fault.detail,
            Err(late) => late.to_string(),
        };
        Err(Problem::wrong(wording!(
            "mail_not_sent",
            "the mail was not sent ({cause}): pass the link on yourself",
            cause
        )))
    }
}

//! The invitation and password reset e-mails, which carry a link for choosing a password.

use channels::email::SystemMailer;
use messages::staff::people::password_links::LinkPurpose;
use messages::staff::users::User;
use messages::wording;
use std::time::Duration;
use texts::{Language, text};
use web_base::{Problem, Result};

/// A page waits a little longer than this for its call.
const SEND_MAX: Duration = Duration::from_secs(10);

/// The URL of a link. Its secret is in the fragment, which stays out of requests and logs.
pub fn address(pages: &str, secret: &str, language: Language) -> String {
    format!("{pages}/sign-in?language={}#password={secret}", language.code())
}

/// An e-mail to a user.
pub struct Mail<'a> {
    pub to: &'a User,
    pub purpose: LinkPurpose,
    pub language: Language,
    /// The name of the domain that an invitation is to.
    pub company: &'a str,
    pub link: &'a str,
}

impl Mail<'_> {
    fn subject_and_body(&self) -> [String; 2] {
        let texts = match self.purpose {
            LinkPurpose::Invitation => [text!("invitation.subject"), text!("invitation.body")],
            LinkPurpose::Reset => [text!("password_reset.subject"), text!("password_reset.body")],
        };
        let values = [
            ("company", self.company),
            ("name", &self.to.name),
            ("email", &self.to.email),
            ("link", self.link),
        ];
        texts.map(|text| text.fill(self.language, &values))
    }

    pub async fn send(&self, mailer: &SystemMailer) -> Result {
        let [subject, text] = self.subject_and_body();
        let cause = match tokio::time::timeout(SEND_MAX, mailer.send(&self.to.email, &subject, &text)).await {
            Ok(Ok(())) => return Ok(()),
            Ok(Err(fault)) => fault.detail,
            Err(late) => late.to_string(),
        };
        Err(Problem::wrong(wording!(
            "mail_not_sent",
            "the e-mail was not sent ({cause}): pass the link on yourself",
            cause
        )))
    }
}

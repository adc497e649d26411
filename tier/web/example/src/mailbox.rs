//! The mailbox of the example's simulated customer.

use super::company;
use axum::response::Response;
use channels::email::read::Mail;
use channels::email::simulated;
use messages::base::limits;
use messages::delivery::ingest;
use messages::touchpoints::touchpoint_configs;
use web_base::api::{answers, requests};
use web_base::http::{self, BODY_MAX, Rate, Request};
use web_base::{Problem, Result};

const MAILS: Rate = Rate(30, "messages");

requests! {
    /// Without a text it only reads the mailbox.
    pub(crate) struct SimulatedDraft {
        subject: String,
        text: String,
        /// The id of the e-mail that it answers; optional.
        answers: String,
    }
}

answers! {
    pub(crate) struct SimulatedMailbox {
        address: &'static str,
        mails: Vec<SimulatedMail>,
    }

    struct SimulatedMail {
        id: String,
        from: String,
        subject: String,
        at: Option<i64>,
        text: String,
        quote: String,
        files: Vec<String>,
    }
}

pub(super) async fn act(mut request: Request) -> Result<Response> {
    request.check_origin()?;
    let SimulatedDraft { subject, text, answers } = request.read(BODY_MAX).await?;
    if !text.trim().is_empty() {
        let store = &request.tier.store;
        request.tier.limiter.take(MAILS, company::MAILBOX)?;
        limits::length("message", &text, limits::TEXT_MAX)?;
        let touchpoint_config = touchpoint_configs::get(store, company::MAILBOX).await?;
        let touchpoint_config = touchpoint_config
            .filter(|touchpoint_config| touchpoint_config.connector == simulated::CONNECTOR.name);
        let touchpoint_config = touchpoint_config.ok_or_else(|| Problem::unknown("touchpoint"))?;
        let events = simulated::write(
            &touchpoint_config.settings.own,
            &limits::name("subject", &subject)?,
            &text,
            &answers,
            store.now(),
        )?;
        ingest::take_all(store, &touchpoint_config, events).await?;
    }
    let mails = simulated::mails().into_iter().map(shown).collect();
    Ok(http::reply(&SimulatedMailbox { address: simulated::CUSTOMER, mails }))
}

fn shown(mail: Mail) -> SimulatedMail {
    let (text, quote) = mail.text.split_at_checked(mail.fold_at).unwrap_or((&mail.text, ""));
    SimulatedMail {
        text: text.trim().to_owned(),
        quote: quote.trim().to_owned(),
        files: mail.attachments.iter().map(|file| file.file_name()).collect(),
        from: mail.from.into_iter().next().unwrap_or_default().address,
        id: mail.message_id,
        subject: mail.subject,
        at: mail.date,
    }
}

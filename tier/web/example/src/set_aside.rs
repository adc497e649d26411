//! E-mails that the example company has set aside. One of them is worth releasing.

use super::company;
use channels::email::simulated;
use messages::delivery::ingest;
use messages::touchpoints::touchpoint_configs;
use web_base::{Result, Tier};

const MAILS: [&str; 2] = [
    "From: Jon Arana <jon@customer.example>\nSubject: Automatic reply: Spring service offer\n\
     Auto-Submitted: auto-replied\n\nI am away until Monday, and will read your message then.\n",
    "From: Lakeside Cycling Club <office@club.example>\nSubject: Re: Your quote for 12 helmets\n\
     Auto-Submitted: auto-replied\n\nOur purchasing system has approved your quote.\n\n\
     Please confirm the delivery date by Friday.\n",
];

pub(super) async fn receive(tier: &Tier) -> Result {
    let Some(mailbox) = touchpoint_configs::get(&tier.store, company::MAILBOX).await? else { return Ok(()) };
    for mail in MAILS {
        let events = simulated::receive(&mailbox.settings.own, mail.into(), tier.store.now())?;
        ingest::take_all(&tier.store, &mailbox, events).await?;
    }
    Ok(())
}

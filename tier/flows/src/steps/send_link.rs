//! The Link by SMS step, which ends a call and sends the caller a link to a digital channel.

use super::Behaviour;
use crate::Fault;
use crate::check::OnCall;
use crate::check::settings::{Check, host};
use crate::check::uses::{CHAT, Kind, LINK, SMS, Uses};
use crate::exits::{ERROR, Exit};
use crate::format::{Step, part};
use crate::limits::{LINK_TEXT_MAX, PAGE_MAX, REQUEST_MAX_S};
use crate::run::machine::{Machine, StepResult, Transition};
use crate::run::state::Phase;
use crate::run::{Effect, Ending, Input};
use crate::spoken::{Speaker, Utterance};
use crate::text_normalisation::cut;

part! {
    /// Ends a call, and sends its caller an SMS with a link to a written channel.
    #[ts(rename = "SendLinkStep")]
    pub struct SendLink {
        /// The SMS touchpoint that sends it.
        sender: String,
        /// The words before the link.
        text: String,
        /// The WhatsApp, Messenger or chat touchpoint that the link leads to.
        leads_to: String,
        /// For a chat: the address of a page that shows it.
        page: String,
        /// The prompt that is played before the hang-up; optional.
        #[serde(skip_serializing_if = "String::is_empty")]
        #[ts(as = "Option<String>", optional)]
        farewell: String,
    }
}

impl Behaviour for SendLink {
    fn exits(&self, _: &Step) -> Vec<Exit<'_>> {
        vec![Exit::optional(ERROR)]
    }

    fn check(&self, check: &mut Check) {
        check.text("sender", &self.sender, usize::MAX);
        check.text("text", &self.text, LINK_TEXT_MAX);
        check.text("leads_to", &self.leads_to, usize::MAX);
        check.length("page", &self.page, PAGE_MAX);
        check.unless(self.page.is_empty() || is_page(&self.page), Fault::BadPage);
    }

    fn uses(&self) -> Uses<'_> {
        let service = if self.page.is_empty() { LINK } else { CHAT };
        Uses { texts: vec![&self.text], needs_call: true, ..Uses::default() }
            .naming_service(Kind::Touchpoint, &self.sender, Some(SMS))
            .naming_service(Kind::Touchpoint, &self.leads_to, Some(service))
    }

    fn utterances(&self, speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        Ok(speaker.prompt(&self.farewell).into_iter().collect())
    }

    fn enter(&self, machine: &mut Machine<'_>) -> StepResult {
        machine.caller()?;
        let text = cut(&machine.fill_translated(&self.text)?, LINK_TEXT_MAX);
        machine.effects.push(Effect::SendLink(SendLink { text, ..self.clone() }));
        machine.wait(Phase::Sending, REQUEST_MAX_S)
    }

    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        match input {
            Input::Done(_) => {
                machine.say_farewell(&self.farewell);
                machine.end(Ending::LinkSent, self.leads_to.clone());
                Ok(Transition::Stay)
            }
            other => machine.resume_default(&other),
        }
    }
}

/// The link's token becomes the address's fragment.
fn is_page(address: &str) -> bool {
    !host(address).is_empty() && !address.contains(char::is_whitespace) && !address.contains('#')
}

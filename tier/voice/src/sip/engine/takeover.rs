//! Saves parties, and adopts those of a previous dialer.

use std::time::Duration;

use rsipstack::sip::{Method, StatusCode};
use tokio::time::Instant;

use super::Engine;
use super::party::{Negotiation, Partner, PartyState, Phase};
use super::saved::{SavedMedia, SavedParty};
use crate::sip::incoming::Incoming;
use crate::sip::offer_answer::Session;
use crate::{Adopted, PARTIES_MAX, Party, Refusal, SavedDialog};

/// Time for a new dialer to be given its predecessor's parties. It is well within a sender's patience of 32 s.
const ADOPTION_TIME: Duration = Duration::from_secs(15);
/// The re-INVITEs of a takeover are spread out, because a carrier may take thousands at once for an attack.
const ADOPTION_GAP: Duration = Duration::from_millis(5);

pub struct Takeover {
    until: Instant,
    /// Requests for dialogs that may yet be adopted. A 481 would end their calls.
    requests: Vec<Incoming>,
    next_probe: Instant,
}

impl Takeover {
    pub fn new() -> Self {
        Self { until: Instant::now() + ADOPTION_TIME, requests: Vec::new(), next_probe: Instant::now() }
    }

    /// Handles a request for an unknown dialog.
    pub fn keep_or_refuse(&mut self, incoming: Incoming) {
        let may_be_adopted = incoming.stack.account.audio.is_some() && Instant::now() < self.until;
        if !may_be_adopted || self.requests.len() >= PARTIES_MAX {
            return incoming.reply(StatusCode::CallTransactionDoesNotExist);
        }
        if incoming.request.method == Method::Invite {
            incoming.trying();
        }
        self.requests.push(incoming);
    }

    pub fn refuse_overdue(&mut self) {
        if Instant::now() >= self.until {
            self.requests
                .drain(..)
                .for_each(|request| request.reply(StatusCode::CallTransactionDoesNotExist));
        }
    }
}

impl Engine {
    pub(super) fn save(&self, party: Party) -> Option<SavedDialog> {
        let state = self.parties.get(&party).filter(|state| state.is_connected())?;
        let PartyState { dialog, session, timer, numbering, .. } = state;
        let saved = SavedParty {
            id: party.0,
            dialog: dialog.save(),
            trunk: dialog.trunk,
            peer: dialog.peer,
            numbering: *numbering,
            media: state.media_server().map(|local| SavedMedia {
                local,
                session: session.save(),
                timer: *timer,
            }),
        };
        saved.write()
    }

    /// The party's first probe gives it our `Contact`, and shows whether it is still there.
    pub(super) fn adopt(&mut self, saved: &SavedDialog) -> Result<Adopted, Refusal> {
        let (SavedParty { id, numbering, media, .. }, dialog) =
            SavedParty::read(saved).ok_or(Refusal::Gone)?;
        let SavedMedia { local, session, timer } = media.ok_or(Refusal::Gone)?;
        let rules = self.trunks.stack(dialog.trunk).account.audio.clone().ok_or(Refusal::Gone)?;
        let session = Session::restore(session, self.playback_of(local, dialog.trunk), rules);
        let party = Party(id);
        let adopted =
            Adopted { party, local, remote: session.agreement.as_ref().map(|agreed| agreed.remote) };
        if self.parties.contains_key(&party) {
            return Ok(adopted);
        }
        if self.parties.len() >= PARTIES_MAX {
            return Err(Refusal::Full);
        }

        let is_for_it = |request: &mut Incoming| request.header("Call-ID") == dialog.call_id;
        let requests: Vec<_> = self.takeover.requests.extract_if(.., is_for_it).collect();
        let due = self.takeover.next_probe.max(Instant::now());
        self.takeover.next_probe = due + ADOPTION_GAP;
        let state = PartyState::new(dialog, Phase::Connected, session, Negotiation::Idle, due);
        self.insert(party, PartyState { partner: Partner::MediaServer(local), timer, numbering, ..state });
        requests.into_iter().for_each(|request| self.on_request(request));
        Ok(adopted)
    }
}

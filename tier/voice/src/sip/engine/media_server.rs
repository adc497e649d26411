//! The parties whose audio goes to a media server.

use audio::LocalEndpoint;
use rsipstack::sip::StatusCode;

use super::Engine;
use super::party::{Negotiation, Partner, ReportedMedia};
use crate::sip::offer_answer::Playback;
use crate::{End, Event, Party, Refusal, Trunk};

impl Engine {
    pub(super) fn connect_media(&mut self, party: Party, local: LocalEndpoint) -> Result<(), Refusal> {
        let state = self.parties.get(&party).ok_or(Refusal::Gone)?;
        if state.media_server() != Some(local) {
            let former = state.joined_to();
            self.set_partner(party, Partner::MediaServer(local));
            self.park_all(former.as_slice());
            self.reconcile(party);
        }
        Ok(())
    }

    /// An embedded media server has no address of its own to advertise.
    pub(super) fn playback_of(&self, mut local: LocalEndpoint, trunk: Trunk) -> Playback {
        if local.address.ip().is_unspecified() {
            local.address.set_ip(self.trunks.stack(trunk).local().ip());
        }
        Playback::of_server(local)
    }

    /// A party that keeps its previous audio stays. Any other would be left in silence, and is ended.
    pub(super) fn on_server_rejected(&mut self, party: Party, wanted: &Playback) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let end = End::Failed(StatusCode::NotAcceptableHere.code());
        if let Some(request) = state.withdraw_offer() {
            request.reply(StatusCode::NotAcceptableHere);
        } else if let Negotiation::Owed { request, .. } = state.take_negotiation() {
            request.reply(StatusCode::NotAcceptableHere);
            self.end(party, end);
        } else if state.session.negotiated != *wanted {
            self.send_bye(party, end);
        }
    }

    pub(super) fn report_media(&mut self, party: Party) {
        let Some(state) = self.parties.get_mut(&party) else { return };
        let Some(remote) = state.session.agreement.as_ref().map(|agreement| agreement.remote) else { return };
        let target = state.dialog.target.clone();
        let present =
            Some(ReportedMedia { remote, version: state.session.version(), target, timer: state.timer });
        if state.reported_media == present {
            return;
        }
        state.reported_media = present;
        let event = Event::Media { party, remote };
        let is_outdated =
            |unread: &&mut Event| matches!(unread, Event::Media { party: of, .. } if *of == party);
        match self.pending_events.iter_mut().find(is_outdated) {
            Some(outdated) => *outdated = event,
            None => self.notify(event),
        }
    }
}

//! Rings and hangs up the further parties that the conference wants in a call.

use super::OwnAudio;
use crate::browser::{self, Purpose};
use crate::call::Call;
use crate::conference::{Guest, Target};
use crate::shared::{PAUSE, with_timeout};
use channels::voice::ChosenBy;
use messages::staff::phones;
use std::time::Instant;
use voice::decision::{Cause, Line, Role};
use voice::{Event, Party, Reason};
use web_base::Result;

impl OwnAudio {
    pub(super) fn note_guest_event(&mut self, event: &Event) {
        let is_its_line = |line: &&mut Line| line.party.is_ok_and(|party| event.party() == Some(party));
        let Some(line) = self.guests.values_mut().find(is_its_line) else { return };
        line.note(event);
        if let Event::Ended { end, .. } = event {
            line.party = Err(Cause::from(*end));
        }
    }

    fn wanted_guests(&self) -> impl Iterator<Item = Guest> + use<> {
        self.conference.wanted().into_iter().flat_map(|wanted| wanted.guests)
    }

    pub(super) fn outside_guests(&self) -> impl Iterator<Item = Party> {
        let outsiders = self.wanted_guests().filter(|guest| matches!(guest.target, Target::Number(_)));
        outsiders.filter_map(|guest| self.guests.get(&guest.id)?.party.ok())
    }

    /// In a warm transfer, the consulted colleague keeps the line on which they already talk.
    pub(super) fn take_guest_line(&mut self, agent: &str) -> Option<Line> {
        let has_line = |guest: &Guest| self.guests.get(&guest.id).is_some_and(|line| line.party.is_ok());
        let guest = self.wanted_guests().find(|guest| guest.agent == agent && has_line(guest))?;
        self.conference.handed_over(&guest.id);
        self.guests.remove(&guest.id)
    }
}

impl Call {
    pub(super) async fn follow_guests(&mut self) {
        let Some(audio) = &mut self.audio else { return };
        audio.conference.follow_guests(&audio.guests);
        let Some(mut wanted) = audio.conference.wanted().map(|wanted| wanted.guests) else { return };
        let mut lines = std::mem::take(&mut audio.guests);
        let is_wanted = |id: &String| wanted.iter().any(|guest| guest.id == *id);
        for party in lines.iter().filter(|(id, _)| !is_wanted(id)).filter_map(|(_, line)| line.party.ok()) {
            self.hang_up_party(party, Reason::Unavailable).await;
        }
        lines.retain(|id, _| is_wanted(id));

        let is_due = |line: &Line| line.delayed_until().is_some_and(|until| until <= Instant::now());
        wanted.retain(|guest| lines.get(&guest.id).is_none_or(is_due));
        for guest in wanted {
            let party = self.ring_guest(&guest).await.unwrap_or(Err(Cause::Delayed(Instant::now() + PAUSE)));
            lines.insert(guest.id, Line::new(party, None, Instant::now()));
        }
        if let Some(audio) = &mut self.audio {
            audio.conference.follow_guests(&lines);
            audio.guests = lines;
        }
    }

    /// An error is the store's. No event is taken meanwhile, so none is missed by the new line.
    async fn ring_guest(&mut self, guest: &Guest) -> Result<std::result::Result<Party, Cause>> {
        let party = match &guest.target {
            // It is shown the line's own number, as a customer is.
            Target::Number(number) => self.dial_outsider(number, ChosenBy::Agent).await,
            Target::User(user) if with_timeout(browser::is_chosen(&self.shared, user)).await? => {
                let purpose = if guest.is_own_request { Purpose::Monitoring } else { Purpose::Consultation };
                return Ok(self.ring_browser(user, purpose, &guest.host).ok_or(Cause::Failed));
            }
            Target::User(user) => {
                let phone = async { Ok(phones::of_user(&self.shared.tier.store, user).await?) };
                let number = with_timeout(phone).await?.normal;
                self.dial_staff(&Role::Phone(guest.agent.clone()), &number).await?
            }
        };
        Ok(party.inspect(|party| self.shared.parties.follow(*party, &self.address)))
    }
}

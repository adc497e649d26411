//! Dials a call's phones within the line's limits, and handles the PBX's refusals.

use super::Call;
use crate::Metrics;
use crate::dial_rate::{DEFAULT_CALLS_PER_SECOND, Place};
use crate::log::Entry;
use crate::pbx;
use crate::refusals::{Culprit, Refusal};
use crate::shared::{PAUSE, with_timeout};
use channels::voice::{ChosenBy, Dialable};
use messages::voice::calls::Direction;
use outside::Retry;
use std::sync::Arc;
use std::time::{Duration, Instant};
use voice::decision::{Cause, Line, Role};
use voice::{Attempt, Caller, Name, Number, Party, Ring};
use web_base::Result;

/// A phone whose refusals may be its own is dialled again after each of these pauses, and then counts as unreachable.
const REDIAL_PAUSES: [Duration; 3] = [Duration::from_secs(1), Duration::from_secs(2), Duration::from_secs(4)];
/// A refused call lets another try first, so that it cannot block the line.
const YIELD_TIME: Duration = Duration::from_millis(1_500);
/// The least pause of a line that needs an administrator.
const MISCONFIGURED_PAUSE: Duration = Duration::from_secs(5);

impl Call {
    /// Whether the call is within the line's limit of concurrent calls. It then counts until its end.
    pub(crate) fn take_slot(&mut self) -> bool {
        self.slot = self.slot.take().or_else(|| self.shared.take_slot());
        self.slot.is_some()
    }

    pub(super) async fn ring(&mut self, role: Role, offer: Option<String>) -> Result {
        if let Some(line) = self.line_without_dialling(&role).await? {
            self.party_states.add(role, Line { offer, ..line });
            return Ok(());
        }
        if let Err(cause) = self.check_turn(&role) {
            self.party_states.add(role, Line::new(Err(cause), offer, Instant::now()));
            return Ok(());
        }
        let Some(number) = self.number_of(&role).await? else { return Ok(()) };
        let shared = Arc::clone(&self.shared);
        let party = match &role {
            Role::Customer if self.known.call_state.call.direction == Direction::Outbound => {
                self.dial_outsider(&number, ChosenBy::Agent).await
            }
            Role::Customer => self.dial_outsider(&number, ChosenBy::Setting).await,
            Role::Music => self.dial(&role, &shared.touchpoint().settings.dialable_music()).await,
            Role::Phone(_) => self.dial_staff(&role, &number).await?,
        };
        if let Ok(party) = party {
            shared.parties.follow(party, &self.address);
            if role != Role::Music {
                self.measure_first_ring();
            }
        }
        if let (Role::Phone(agent), Err(Cause::Forbidden | Cause::NoNumber)) = (&role, party) {
            shared.dial_rate().leave(self.place(&role));
            // If this cannot be logged, the next call logs it.
            let _ = self.meanwhile(with_timeout(shared.note_no_phone(agent))).await;
        }
        self.party_states.add(role, Line { number, ..Line::new(party, offer, Instant::now()) });
        Ok(())
    }

    pub(super) fn measure_first_ring(&mut self) {
        if std::mem::take(&mut self.is_timed) {
            self.shared.tier.state::<Metrics>().rang(self.party_states.started_at.elapsed());
        }
    }

    fn place(&self, role: &Role) -> Place {
        Place { is_music: *role == Role::Music, call_started_at: self.party_states.started_at }
    }

    fn calls_per_second(&self) -> u32 {
        self.shared.touchpoint().settings.calls_per_second.unwrap_or(DEFAULT_CALLS_PER_SECOND)
    }

    fn check_turn(&mut self, role: &Role) -> std::result::Result<(), Cause> {
        let now = Instant::now();
        if self.known.call_state.is_emergency {
            self.slot.get_or_insert_with(|| self.shared.slots.token());
            return Ok(());
        }
        if !self.take_slot() {
            return Err(Cause::Delayed(now + PAUSE));
        }
        self.shared
            .dial_rate()
            .ask(self.place(role), self.calls_per_second(), now)
            .map_err(Cause::Delayed)?;
        if self.needs_new_offer(role, now) { Err(Cause::LineUnavailable) } else { Ok(()) }
    }

    /// An agent whose phone has waited for more than half of the offer's time could hardly answer before its end.
    fn needs_new_offer(&self, role: &Role, now: Instant) -> bool {
        let routing = &self.known.routing;
        let Some(line) = self.party_states.line(role).filter(|line| line.delayed_until().is_some()) else {
            return false;
        };
        let Some(offer) = routing.offer(line.offer.as_ref()) else { return false };
        *role != Role::Customer && routing.may_requeue && now + (now - line.wanted_since) > offer.deadline
    }

    /// `None` if the customer has gone meanwhile.
    async fn number_of(&mut self, role: &Role) -> Result<Option<String>> {
        let shared = Arc::clone(&self.shared);
        match role {
            Role::Customer => Ok(Some(self.known.call_state.customer.number.clone())),
            Role::Music => Ok(Some(shared.touchpoint().settings.music.clone())),
            Role::Phone(agent) => self.meanwhile(shared.phone_of(agent)).await.transpose(),
        }
    }

    /// The guard is asked again here, since the settings may have changed since the number was chosen.
    fn permit(&self, number: &str, chosen_by: ChosenBy) -> std::result::Result<Dialable, Cause> {
        if number.is_empty() {
            return Err(Cause::NoNumber);
        }
        self.shared.touchpoint().settings.permit(number, chosen_by).or(Err(Cause::Forbidden))
    }

    /// Dials a customer, or a guest's number. Its call was counted when it was asked for.
    pub(super) async fn dial_outsider(
        &self,
        number: &str,
        chosen_by: ChosenBy,
    ) -> std::result::Result<Party, Cause> {
        self.dial(&Role::Customer, &self.permit(number, chosen_by)?).await
    }

    /// Dials the phone of a member of staff, within the daily limits. An error is the store's.
    pub(super) async fn dial_staff(
        &mut self,
        role: &Role,
        number: &str,
    ) -> Result<std::result::Result<Party, Cause>> {
        let number = match self.permit(number, ChosenBy::Setting) {
            Ok(number) => number,
            Err(cause) => return Ok(Err(cause)),
        };
        if !self.known.call_state.is_emergency && !self.outside_phones.admit(&self.shared, &number).await? {
            return Ok(Err(Cause::Refused));
        }
        Ok(self.dial(role, &number).await.inspect(|party| self.outside_phones.note_dialled(&number, *party)))
    }

    /// The number of the call's queue, or else the one that its caller has dialled. An agent's call has its own.
    fn caller_id(&self) -> Option<Number> {
        let (settings, state) = (&self.shared.touchpoint().settings, &self.known.call_state);
        let queue = self.known.routing.queue.as_slice();
        let of_queue = settings.caller_id(queue).filter(|_| state.call.direction != Direction::Outbound);
        let own = Some(state.own_number.as_str()).filter(|number| settings.has_number(number));
        Number::new(of_queue.or(own)?).ok()
    }

    /// The only place where a call's phones are dialled.
    async fn dial(&self, role: &Role, number: &Dialable) -> std::result::Result<Party, Cause> {
        let to = Number::new(number.as_str()).map_err(|_| Cause::NoNumber)?;
        let customer = &self.known.call_state.customer;
        let shown = match role {
            Role::Phone(_) => {
                Caller { number: Number::new(&customer.number).ok(), name: Name::new(&customer.name) }
            }
            Role::Customer | Role::Music => Caller::default(),
        };
        if !self.known.call_state.is_emergency && !number.is_emergency() {
            let (place, now) = (self.place(role), Instant::now());
            self.shared.dial_rate().take(place, self.calls_per_second(), now).map_err(Cause::Delayed)?;
        }
        // The emergency services have the address of the main number.
        let from = if number.is_emergency() { None } else { self.caller_id() };
        let ring = Ring { to, shown, from, with: self.partner_of(role) };
        self.ring_phone(role, ring).await.map_err(|refusal| match refusal {
            voice::Refusal::Forbidden => Cause::Forbidden,
            _ => Cause::Failed,
        })
    }

    /// The party whose codecs a phone is offered. Without one it is offered both laws of G.711.
    fn partner_of(&self, role: &Role) -> Option<Party> {
        match role {
            Role::Customer if self.is_agents_codec_refused => None,
            Role::Customer => self.party_states.phones.values().find(|line| line.is_up())?.party.ok(),
            // With the address of a connected customer, a phone could be heard before it is joined.
            Role::Phone(_) if self.party_states.is_customer_answered() => None,
            Role::Phone(_) | Role::Music => self.party_states.party(&Role::Customer),
        }
    }

    /// Logs the outcome of a dialled phone. A refusal takes its line down before the party's `Ended` would.
    pub(super) fn note_attempt(&mut self, party: Party, attempt: &Attempt, now: Instant) {
        let Some((role, line)) = self.party_states.lines().find(|(_, line)| line.party == Ok(party)) else {
            return;
        };
        let lacks_codec =
            pbx::refusal(attempt).is_some_and(|fault| fault.cause == outside::Cause::NoCommonCodec);
        if lacks_codec && role == Role::Customer && !self.is_agents_codec_refused && self.audio.is_none() {
            self.is_agents_codec_refused = true;
            return self.party_states.fail(&role, Cause::Delayed(now), now);
        }
        let refusal = self.shared.refusals().classify(&role, &line.number, attempt);
        let Some(refusal) = refusal else {
            // A success turns health green, which an agent's phone or the music must not do for the other phones.
            if role != Role::Music && !self.shared.refusals().are_customers_failing() {
                self.shared.log(Entry::outgoing(attempt, None, None));
            }
            return;
        };
        if !attempt.has_rung && !attempt.is_wrong_number() {
            let cause = self.handle_refusal(&role, &refusal, now);
            self.party_states.fail(&role, cause, now);
        }
        let is_new = role != Role::Music && self.shown_statuses.insert(attempt.status);
        self.shared.log(Entry::outgoing(attempt, Some(refusal.fault), is_new.then(|| self.id.clone())));
    }

    /// Pauses the line if need be, and gives the new state of the refused phone.
    fn handle_refusal(&mut self, role: &Role, Refusal { fault, culprit }: &Refusal, now: Instant) -> Cause {
        let Some(line) = self.party_states.line_mut(role) else { return Cause::Refused };
        let pause = Duration::from_millis(fault.wait_ms.unsigned_abs());
        let is_offered = matches!(role, Role::Phone(_)) && line.offer.is_some();
        match culprit {
            Culprit::Phone => Cause::Refused,
            Culprit::Unknown if *role == Role::Music => Cause::Refused,
            Culprit::Unknown => {
                self.shared.dial_rate().pause(pause, now);
                let redial_pause = REDIAL_PAUSES.get(line.refusals as usize);
                line.refusals += 1;
                redial_pause.map_or(Cause::Refused, |pause| Cause::Delayed(now + *pause))
            }
            Culprit::Line
                if fault.cause.retry() == Retry::Automatic && !self.known.call_state.is_emergency =>
            {
                self.shared.dial_rate().pause(pause, now);
                Cause::Delayed(now + YIELD_TIME)
            }
            Culprit::Line if is_offered => {
                self.shared.dial_rate().pause(pause.max(MISCONFIGURED_PAUSE), now);
                Cause::Delayed(now)
            }
            // An agent who makes a call learns at once that it cannot be made, above all in an emergency.
            Culprit::Line => Cause::LineUnavailable,
        }
    }
}

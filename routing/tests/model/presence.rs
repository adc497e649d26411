//! Idle timeouts and forced presence: "Idle time-out" and "Forced presence" of the rules.

use super::Did;
use super::state::{ModelDomain, Person, invalid, not_allowed};
use routing::command::{By, Desk, Intent};
use routing::event::Subject;
use routing::outcome::DoneWhat;
use routing::presence::Forced;
use routing::{AgentId, EventKind, LogTime, Span};

impl ModelDomain {
    /// When an agent that waits for work is idle.
    pub fn idle_at(&self, person: &Person) -> Option<LogTime> {
        let (after, set_at) = self.idle_timeout?;
        let busy = !self.held_by(person.id).is_empty() || !self.offers_to(person.id).is_empty();
        if busy || !person.takes_offers() {
            return None;
        }
        let last = [set_at, person.idle_since, person.seen].into_iter().max().expect("three");
        Some(last + after)
    }

    pub fn set_idle_timeout(&mut self, after: Option<Span>, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        if after.is_some_and(|after| after.0 < 10_000_000 || after.0 > 86_400_000_000) {
            return Err(invalid("after"));
        }
        if !matches!(by, By::Supervisor(_) | By::System) {
            return Err(not_allowed());
        }
        if self.idle_timeout.map(|(after, _)| after) != after {
            self.settings.idle_timeout = after;
            self.idle_timeout = after.map(|after| (after, self.now));
            self.emit(EventKind::IdleTimeoutChanged { after, by });
        }
        Ok((DoneWhat::Ok, Subject::Domain(self.id)))
    }

    pub fn note_activity(&mut self, desk: Desk) -> Did {
        self.check_desk(desk)?;
        self.p(desk.agent).seen = self.now;
        Ok((DoneWhat::Ok, Subject::Agent(desk.agent)))
    }

    pub fn force_presence(&mut self, agent: AgentId, intent: Intent, by: By) -> Did {
        if let By::Agent(desk) = &by {
            self.check_desk(*desk)?;
        }
        self.person(agent)?;
        if !matches!(by, By::Supervisor(_) | By::System) {
            return Err(not_allowed());
        }
        let held = self.people[&agent].forced.as_ref().is_some_and(|forced| forced.intent == intent);
        if !held {
            self.p(agent).forced = Some(Forced { intent: intent.clone(), by: by.clone() });
            self.emit(EventKind::PresenceForced { agent, intent: Some(intent.clone()), by: by.clone() });
        }
        self.means(agent, intent, by);
        Ok((DoneWhat::Ok, Subject::Agent(agent)))
    }

    /// For `SetPresence`: a desk must respect a forced status, and any other caller lifts it.
    pub fn leave_forced(
        &mut self,
        agent: AgentId,
        intent: &Intent,
        by: &By,
    ) -> Result<(), routing::Rejected> {
        let person = &self.people[&agent];
        let forced = person.forced.as_ref().map(|forced| &forced.intent);
        if let By::Agent(_) = by {
            if forced.is_some() && forced != Some(intent) && person.intent != *intent {
                return Err(not_allowed());
            }
            self.p(agent).seen = self.now;
        } else if forced.is_some() {
            self.p(agent).forced = None;
            self.emit(EventKind::PresenceForced { agent, intent: None, by: by.clone() });
        }
        Ok(())
    }
}

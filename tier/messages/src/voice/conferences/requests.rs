//! What a call's owner, its guests and supervisors ask for.

use super::locked_call::LockedCall;
use super::lookups;
use crate::accounts::daily_limits;
use crate::conversations::agent_actions;
use crate::touchpoints::touchpoint_configs;
use crate::voice::call_guest::{Guest, Outcome, Role, heir};
use crate::voice::emergency_notice;
use crate::{Error, Result, Write, new_id};
use channels::voice::Dialable;

/// With the customer and the owner, a conference has six people.
const INVITED_MAX: usize = 4;
/// Supervisors count apart, so that the owner cannot tell from a refusal that one is listening.
const SUPERVISORS_MAX: usize = 2;
/// A guest who has left stays at least this long, so that the switchboard releases the guest's offer.
const ENDED_KEPT_MS: i64 = 60_000;

fn guest_gone() -> Error {
    Error::conflict(wording!("guest_gone", "this person is no longer on the call"))
}

impl LockedCall {
    /// Refuses any agent but the owner of a live call.
    pub async fn check_owner(&mut self, agent: &str) -> Result {
        agent_actions::check_serves(&self.tx, &self.thread, &self.conversation, agent).await
    }

    /// Refuses a guest who cannot be added now.
    pub async fn check_guest(&mut self, guest: &Guest) -> Result {
        if self.call.is_over() || self.call.answered_at.is_none() || self.conversation.owner.is_empty() {
            return Err(Error::conflict(wording!(
                "call_not_connected",
                "no agent is talking to this customer now: wait until the call is connected"
            )));
        }
        let is_supervisor = guest.role.is_supervisor();
        if !is_supervisor && self.guests.iter().any(|other| other.role == Role::Consulted || other.takes_over)
        {
            return Err(Error::conflict(wording!(
                "already_consulting",
                "a consultation or a transfer is under way: finish it first"
            )));
        }
        let count = self.guests.iter().filter(|other| other.role.is_supervisor() == is_supervisor).count();
        if count >= if is_supervisor { SUPERVISORS_MAX } else { INVITED_MAX } {
            return Err(Error::conflict(wording!(
                "conference_full",
                "this call has no room for another person: one must leave first"
            )));
        }
        if !guest.user.is_empty() && lookups::call_of(&self.tx, &guest.user, &guest.agent).await?.is_some() {
            let name = &guest.name;
            return Err(Error::conflict(wording!(
                "guest_busy",
                "{name} is on a call: try again after it",
                name
            )));
        }
        Ok(())
    }

    /// Consults a number, or transfers the call to it, within the daily limits.
    pub async fn add_number(&mut self, number: &Dialable, takes_over: bool) -> Result {
        let name = number.as_str().to_owned();
        self.add(Guest { name, role: Role::Consulted, takes_over, ..Guest::default() }).await?;
        let line = touchpoint_configs::get(&self.tx, &self.call.touchpoint).await?;
        let (line, agent) = (line.ok_or(Error::Unknown("call"))?, &self.conversation.owner);
        if number.is_emergency() {
            emergency_notice::raise(&mut self.tx, &line, agent).await?;
        }
        daily_limits::require_agents_call(&mut self.tx, &line, number, agent).await
    }

    /// Adds a member of staff, whom the switchboard then rings. A consultation puts the customer on hold.
    pub async fn add(&mut self, mut guest: Guest) -> Result {
        self.check_guest(&guest).await?;
        let sql = "DELETE FROM call_guest WHERE conversation = $1 AND ended_at < $2";
        self.tx.run(sql, args![self.conversation.id, self.tx.now() - ENDED_KEPT_MS]).await?;

        guest.conversation = self.conversation.id.clone();
        guest.id = new_id();
        guest.host.clone_from(&self.conversation.owner);
        guest.started_at = self.tx.now();
        Write::insert_record(&guest).run(&self.tx).await?;
        self.call.is_held |= guest.role == Role::Consulted;
        self.guests.push(guest);
        Ok(())
    }

    /// Adds a supervisor, or changes the role of one who is on the call already.
    pub async fn monitor(&mut self, wanted: Guest) -> Result {
        let is_same = |guest: &&Guest| guest.user == wanted.user && guest.role.is_supervisor();
        let Some(former) = self.guests.iter().find(is_same).cloned() else { return self.add(wanted).await };
        let guest = Guest { role: wanted.role, takes_over: false, ..former.clone() };
        if guest.answered_at.is_some() && guest.role != former.role {
            self.add_event("guest_left", &former).await?;
            self.add_event("guest_joined", &guest).await?;
        }
        self.save(&guest).await
    }

    /// Turns a consultation into a conference with the customer.
    pub async fn merge(&mut self, id: &str) -> Result {
        let mut guest = self.invited(id)?;
        if guest.role == Role::Consulted && guest.answered_at.is_some() {
            self.add_event("guest_joined", &guest).await?;
        }
        guest.role = Role::Member;
        self.call.is_held = false;
        self.save(&guest).await
    }

    /// Hangs up a guest of the owner.
    pub async fn remove(&mut self, id: &str) -> Result {
        self.invited(id)?;
        self.end(id, Outcome::Removed).await
    }

    /// Asks the switchboard to transfer the call to a guest of the owner, as soon as that guest has answered.
    pub async fn transfer(&mut self, id: &str) -> Result {
        self.invited(id)?;
        self.choose_heir(id).await
    }

    /// Takes a user out of the call, which goes on. An owner leaves it to a guest.
    pub async fn leave(&mut self, user: &str, agent: &str) -> Result {
        if !agent.is_empty() && agent == self.conversation.owner {
            let id = heir(&self.guests).ok_or_else(guest_gone)?.id.clone();
            return self.choose_heir(&id).await;
        }
        let id = self.guests.iter().find(|guest| guest.user == user).ok_or_else(guest_gone)?.id.clone();
        self.end(&id, Outcome::Left).await
    }

    async fn choose_heir(&mut self, id: &str) -> Result {
        for guest in self.guests.clone() {
            self.save(&Guest { takes_over: guest.id == id, ..guest }).await?;
        }
        Ok(())
    }

    fn invited(&self, id: &str) -> Result<Guest> {
        self.find(id)
            .filter(|guest| matches!(guest.role, Role::Consulted | Role::Member))
            .ok_or_else(guest_gone)
    }
}

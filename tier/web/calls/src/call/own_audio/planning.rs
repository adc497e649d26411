//! Turns the state of a call's lines into the plan for its room.

use super::OwnAudio;
use crate::call::Call;
use crate::room::Plan;
use crate::situation::Situation;
use std::collections::{BTreeMap, BTreeSet};
use voice::Party;
use voice::decision::{Progress, Role};

impl Call {
    /// `attendant` is the agent who is on the phone for the customer.
    pub(in crate::call) fn update_room(&mut self, progress: Progress, attendant: Option<&str>) {
        let Some(audio) = &self.audio else { return };
        let agent_id = self.party_states.talker().or(attendant);
        let agent = agent_id.and_then(|agent| self.party_states.phones.get(agent)?.party.ok());
        let situation = audio.is_informed.then(|| self.situation(progress, agent.is_some()));
        let plan = Plan { agent_id: agent_id.unwrap_or_default().to_owned(), ..self.plan(audio, agent) };
        let Some(audio) = &mut self.audio else { return };
        if let Some(situation) = &situation {
            audio.conference.follow(situation);
        }
        // An adopted room stays as it is until the conference knows who its guests are.
        if audio.guests.is_empty() || audio.conference.wanted().is_some() {
            audio.room.follow(Plan { situation, ..plan });
        }
    }

    fn situation(&self, progress: Progress, has_agent: bool) -> Situation {
        Situation {
            call_state: self.known.call_state.clone(),
            progress,
            queue: self.known.routing.queue.clone(),
            is_customer_listening: self.party_states.has_customer(),
            has_agent,
            has_talked: self.party_states.has_talked,
            room_generation: 0,
        }
    }

    fn plan(&self, audio: &OwnAudio, agent: Option<Party>) -> Plan {
        let states = &self.party_states;
        let customer = states.party(&Role::Customer);
        let is_talking = states.talker().is_some_and(|agent| !states.phones[agent].is_held);
        let is_joined = is_talking || !states.is_customer_answered();
        let hears = match customer.zip(agent) {
            _ if !audio.guests.is_empty() => audio.conference.arrange(customer, agent, is_joined),
            Some((customer, agent)) if is_joined => {
                BTreeMap::from([(customer, BTreeSet::from([agent])), (agent, BTreeSet::from([customer]))])
            }
            _ => BTreeMap::new(),
        };
        let lines = states.lines().map(|(_, line)| line).chain(audio.guests.values());
        Plan {
            situation: None,
            customer,
            agent,
            agent_id: String::new(),
            answered: lines.filter(|line| line.is_up()).filter_map(|line| line.party.ok()).collect(),
            hears,
            outsiders: audio.outside_guests().chain(customer).collect(),
            is_ending: audio.ending_since.is_some(),
        }
    }
}

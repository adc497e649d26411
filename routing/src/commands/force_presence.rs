//! `ForcePresence`: a supervisor sets an agent's status and locks it.

use super::checks::{Answered, done, supervisors_only};
use super::set_presence::check_intent;
use crate::AgentId;
use crate::command::{By, Intent};
use crate::domain::{Cx, Domain};
use crate::event::{EventKind, Subject};
use crate::outcome::DoneWhat;
use crate::presence::Forced;

pub(super) fn apply(domain: &mut Domain, cx: &mut Cx<'_>, id: AgentId, intent: &Intent, by: &By) -> Answered {
    domain.caller(by)?;
    check_intent(intent)?;
    let no = domain.named_agent(id)?;
    supervisors_only(by)?;
    if domain.agent(no).forced.as_ref().is_none_or(|forced| forced.intent != *intent) {
        let forced = Forced { intent: intent.clone(), by: by.clone() };
        domain.agent_mut(no).forced = Some(Box::new(forced));
        domain
            .emit(cx, EventKind::PresenceForced { agent: id, intent: Some(intent.clone()), by: by.clone() });
    }
    if domain.agent(no).intent != *intent {
        domain.set_intent(cx, no, intent.clone(), by.clone());
    }
    done(DoneWhat::Ok, Subject::Agent(id))
}

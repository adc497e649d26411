//! Checks R-7, and that each desk's welcome and the final snapshot match the events up to their sequence number.
//!
//! A quarantined domain is left out from its last event on: what it shows may be torn, in the midst of an entry whose
//! events were never emitted (`docs/contribute/rules.md`).

use super::case::{Case, Who};
use super::desk_notices::{AgentSnapshot, DeskNotice, NoticeKind};
use super::event_state::EventState;
use super::read::Stage;
use simulator::checker::model::Kind;

pub(super) fn check(case: &mut Case) {
    let domain_history = case.domain_history;
    if domain_history.holes > 0 {
        return;
    }
    let torn = domain_history
        .events
        .iter()
        .find(|event| matches!(event.kind, Kind::Quarantined))
        .map(|event| event.sequence);
    let mut welcomes: Vec<(&DeskNotice, &AgentSnapshot)> = domain_history
        .desk_notices
        .iter()
        .filter_map(|desk_notice| match &desk_notice.said {
            NoticeKind::Welcome(agent, _) => Some((desk_notice, &**agent)),
            _ => None,
        })
        .collect();
    welcomes.sort_by_key(|(desk_notice, _)| desk_notice.cursor);
    let mut event_state = EventState::default();
    let mut events = domain_history.events.iter().peekable();
    for (desk_notice, agent) in welcomes {
        if desk_notice.cursor > domain_history.reached()
            || torn.is_some_and(|torn| torn <= desk_notice.cursor)
        {
            break;
        }
        while let Some(event) = events.next_if(|event| event.sequence <= desk_notice.cursor) {
            event_state.apply(event);
        }
        if let Some(what) = event_state.differs_agent(agent) {
            let seen = format!("the welcome at {} shows {what}", desk_notice.cursor);
            case.broken(
                "R-7",
                desk_notice.at_us / 1_000,
                desk_notice.cursor,
                seen,
                &[Who::Agent(desk_notice.agent)],
            );
        }
    }
    let Some(audit) = &domain_history.audit else { return };
    if torn.is_some_and(|torn| torn <= audit.sequence) {
        return;
    }
    // From the beginning again: a desk may have been welcomed after the last snapshot was taken.
    let mut event_state = EventState::default();
    for event in domain_history.events.iter().take_while(|event| event.sequence <= audit.sequence) {
        event_state.apply(event);
    }
    for agent in &audit.agents {
        if let Some(what) = event_state.differs_agent(agent) {
            let seen = format!("read at {}, {what}", audit.sequence);
            case.broken("R-7", 0, audit.sequence, seen, &[Who::Agent(agent.agent)]);
        }
    }
    for conversation in &audit.conversations {
        if let Some(what) = event_state.differs_conversation(conversation) {
            let seen = format!("read at {}, {what}", audit.sequence);
            case.broken("R-3", 0, audit.sequence, seen, &[Who::Conversation(conversation.id)]);
        }
    }
    // Terminal ones may be forgotten; live ones may not be missing.
    let shown: std::collections::BTreeSet<_> = audit.conversations.iter().map(|seen| seen.id).collect();
    for (id, known) in &event_state.conversations {
        if !matches!(known.stage(), Stage::Ended { .. }) && !shown.contains(id) {
            let seen =
                format!("{id} is {:?} by the record at {}, and not listed", known.stage(), audit.sequence);
            case.broken("R-13", 0, audit.sequence, seen, &[Who::Conversation(*id)]);
        }
    }
}

//! once a newer session is recorded, an older one cannot act, and the loss of its lease does not affect the
//! agent. A session belongs to one desk, and no other desk can join it without naming it.

use super::call::Outcome;
use super::case::{Case, Who};
use super::desk_notices::NoticeKind;
use routing::{AgentId, ConversationId};
use simulator::checker::model::Kind;
use std::collections::BTreeMap;

pub(super) fn check(case: &mut Case) {
    let mut opened: BTreeMap<_, Vec<(u64, u64, Vec<u64>)>> = BTreeMap::new();
    for event in &case.domain_history.events {
        if let Kind::SessionOpened { agent, epoch, live } = &event.kind {
            opened.entry(*agent).or_default().push((event.sequence, *epoch, live.clone()));
        }
    }
    for call in &case.domain_history.calls {
        let (Some(seat), Outcome::Done(answer)) = (call.asked.seat(), &call.outcome) else { continue };
        let newer = opened.get(&seat.agent).and_then(|opened| {
            // What is in the record when the call is done was there before it.
            opened.iter().find(|(at, epoch, live)| {
                *epoch > seat.epoch && !live.contains(&seat.epoch) && *at <= answer.sequence
            })
        });
        if let Some((at, newer, _)) = newer {
            let seen = format!(
                "{} of {} with epoch {} was done at sequence {}, after epoch {newer} was opened at {at}",
                call.asked.method(),
                seat.agent,
                seat.epoch,
                answer.sequence
            );
            let who = [Who::Agent(seat.agent)];
            case.broken("R-19", call.returned_us / 1_000, answer.sequence, seen, &who);
        }
    }
    one_desk_each(case);
    if case.domain_history.holes == 0 {
        graces(case);
    }
}

/// Sessions that were given to two desks. One that names a session which is not live gets a new one.
fn one_desk_each(case: &mut Case) {
    let mut given: BTreeMap<(AgentId, u64), u64> = BTreeMap::new();
    for desk_notice in &case.domain_history.desk_notices {
        if !matches!(desk_notice.said, NoticeKind::Welcome(..))
            || desk_notice.claimed == Some(desk_notice.epoch)
        {
            continue;
        }
        let first = *given.entry((desk_notice.agent, desk_notice.epoch)).or_insert(desk_notice.stream);
        if first != desk_notice.stream {
            let named = desk_notice.claimed.map_or("none".to_owned(), |epoch| epoch.to_string());
            let seen = format!(
                "a desk of {} that named session {named} was let into session {}, which was another's",
                desk_notice.agent, desk_notice.epoch
            );
            case.broken(
                "R-19",
                desk_notice.at_us / 1_000,
                desk_notice.cursor,
                seen,
                &[Who::Agent(desk_notice.agent)],
            );
        }
    }
}

/// Work that a lost lease cost although the agent was back by then.
fn graces(case: &mut Case) {
    let mut back: BTreeMap<AgentId, u64> = BTreeMap::new();
    let mut owners: BTreeMap<ConversationId, AgentId> = BTreeMap::new();
    for event in &case.domain_history.events {
        match &event.kind {
            Kind::SessionOpened { agent, .. } => drop(back.insert(*agent, event.sequence)),
            Kind::LeaseLost { agent } => drop(back.remove(agent)),
            Kind::Assigned { conversation, agent, .. } => drop(owners.insert(*conversation, *agent)),
            Kind::Waiting { conversation, owner_lost: true, .. }
            | Kind::Ended { conversation, owner_lost: true, .. } => {
                let Some(owner) = owners.get(conversation) else { continue };
                let Some(since) = back.get(owner) else { continue };
                let seen = format!(
                    "{conversation} was taken from {owner} as of a lost lease, but its session lives since {since}"
                );
                let who = [Who::Conversation(*conversation), Who::Agent(*owner)];
                case.broken("R-19", 0, event.sequence, seen, &who);
            }
            _ => {}
        }
    }
}

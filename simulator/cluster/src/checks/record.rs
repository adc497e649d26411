//! The domain's record and the calls, checked by the history checker (`simulator::checker`).

use super::call::{Asked, Call, Outcome};
use super::case::Case;
use super::desk_notices::NoticeKind;
use super::read::Stage;
use simulator::checker::{check as check_history, model};

/// The history checker derives who could take what from settings as they were in the beginning. Here agents, queues and
/// weights change under way, so are the replica checker's, which sees the state.
const OF_THE_REPLICA_CHECKER: [&str; 2] = ["R-8", "R-9"];

pub(super) fn check(case: &mut Case) {
    let domain_history = case.domain_history;
    let Some(facts) = domain_history.facts.clone().filter(|_| domain_history.holes == 0) else { return };
    let live = domain_history.audit.as_ref().map(|audit| {
        let live = audit.conversations.iter().filter(|seen| !matches!(seen.stage, Stage::Ended { .. }));
        live.map(|seen| seen.id).collect()
    });
    let notices = domain_history
        .desk_notices
        .iter()
        .filter_map(|desk_notice| {
            let said = match &desk_notice.said {
                NoticeKind::Welcome(..) => model::NoticeKind::Welcome,
                NoticeKind::Offered(offer) => model::NoticeKind::Offered(offer.offer, offer.conversation),
                NoticeKind::Assigned(id) => model::NoticeKind::Assigned(*id),
                // A session's last message comes from the desk's node, and carries no event.
                NoticeKind::SessionEnded(_) => return None,
                _ => model::NoticeKind::Other,
            };
            Some(model::Notice {
                agent: desk_notice.agent,
                epoch: desk_notice.epoch,
                cursor: desk_notice.cursor,
                said,
            })
        })
        .collect();
    let history = model::History {
        facts,
        events: domain_history.events.clone(),
        first_sequence: 1,
        calls: domain_history.calls.iter().filter_map(call).collect(),
        notices,
        live,
    };
    for violation in check_history(&history).violations {
        let seen = format!("{} [{}]", violation.what, violation.entities.join(", "));
        if OF_THE_REPLICA_CHECKER.contains(&violation.promise.id()) {
            continue;
        }
        let found = case.found.len();
        case.broken(violation.promise.id(), 0, 0, seen, &[]);
        if case.found.len() > found
            && let Some(last) = case.found.last_mut()
        {
            last.before = violation.trail;
        }
    }
}

fn call(call: &Call) -> Option<model::Call> {
    let asked = match &call.asked {
        Asked::Start(reference) => model::Asked::Start { reference: reference.clone() },
        Asked::Abandon(id) => model::Asked::Abandon { conversation: *id },
        Asked::CustomerEnds(id) | Asked::EndContact(_, id) => model::Asked::EndContact { conversation: *id },
        Asked::Complete(_, id) => model::Asked::Complete { conversation: *id },
        Asked::Accept(seat, offer) => {
            model::Asked::Accept { offer: *offer, agent: seat.agent, epoch: seat.epoch }
        }
        Asked::Connected(seat, offer) => {
            model::Asked::Connected { offer: *offer, agent: seat.agent, epoch: seat.epoch }
        }
        _ => return None,
    };
    let outcome = match &call.outcome {
        Outcome::Done(answer) => model::Outcome::Done(model::Answer {
            sequence: answer.sequence,
            conversation: answer.conversation,
            offer: answer.offer,
        }),
        Outcome::Refused(reason) if reason != "QUARANTINED" => model::Outcome::Refused(reason.clone()),
        _ => model::Outcome::Unknown,
    };
    let (sent_us, returned_us) = (call.sent_us, call.returned_us);
    Some(model::Call { request: call.request, asked, sent_us, returned_us, outcome })
}

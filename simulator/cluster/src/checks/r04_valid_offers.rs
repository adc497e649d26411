//! R-4 at the desk: an offer is shown only to its agent, has a deadline after its creation, and never arrives while the
//! desk knows that it is unavailable.

use super::case::{Case, Who};
use super::desk_notices::{DeskNotice, NoticeKind, ShownOffer};
use std::collections::BTreeMap;

pub(super) fn check(case: &mut Case) {
    // For each stream, whether the desk's last received status was available.
    let mut available: BTreeMap<u64, bool> = BTreeMap::new();
    for desk_notice in &case.domain_history.desk_notices {
        match &desk_notice.said {
            NoticeKind::Welcome(agent, offers) => {
                available.insert(desk_notice.stream, agent.available);
                for offer in offers {
                    shown(case, desk_notice, offer, agent.available);
                }
            }
            NoticeKind::Presence(now) => {
                available.insert(desk_notice.stream, *now);
            }
            NoticeKind::Offered(offer) => {
                let now = available.get(&desk_notice.stream).copied().unwrap_or(true);
                shown(case, desk_notice, offer, now);
            }
            _ => {}
        }
    }
}

fn shown(case: &mut Case, desk_notice: &DeskNotice, offer: &ShownOffer, available: bool) {
    let what = if offer.agent != desk_notice.agent {
        format!("is made to {}", offer.agent)
    } else if offer.deadline_us <= offer.made_at_us {
        format!("has deadline {} and was made at {}", offer.deadline_us, offer.made_at_us)
    } else if !available && !offer.connecting {
        "is shown although the desk was told before that it is unavailable".to_owned()
    } else {
        return;
    };
    let seen = format!("{} at the desk of {} {what}", offer.offer, desk_notice.agent);
    let who = [Who::Offer(offer.offer), Who::Agent(desk_notice.agent)];
    case.broken("R-4", desk_notice.at_us / 1_000, desk_notice.cursor, seen, &who);
}

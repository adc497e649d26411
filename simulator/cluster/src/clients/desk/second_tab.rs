//! A second browser tab, in which the same agent connects for a while.

use super::link::Link;
use crate::checks::{DeskNotice, NoticeKind, ShownOffer, now_us};
use crate::clients::caller::Caller;
use crate::clients::observations;
use crate::clients::request::{request_id, text};
use proto::v1;
use proto::v1::desk_response::Message;
use proto::v1::notice::Notice as NoticeBody;
use routing::AgentId;
use tokio::time::{Instant, timeout_at};

/// Takes the session over for a while; it answers nothing that it is shown.
pub(super) async fn run(agent: AgentId, mut caller: Caller) {
    let (node, line) = caller.lines.draw(&mut caller.draw, None);
    let hello = v1::Hello {
        agent: agent.to_string(),
        request_id: text(request_id(&mut caller.draw)),
        cursor: None,
        epoch: None,
    };
    let number = caller.history.stream();
    let Some(mut link) = Link::open(node, line, number, hello).await else { return };
    let until = Instant::now() + caller.draw.millis(1_000, 5_000);
    let mut epoch = 0;
    while let Ok(Some(response)) = timeout_at(until, link.next()).await {
        let said = match response.message {
            Some(Message::Welcome(welcome)) => {
                epoch = welcome.epoch;
                let shown = welcome.agent.unwrap_or_default();
                let offers: Vec<ShownOffer> = shown.offers.iter().filter_map(observations::offer).collect();
                let Some(known) = observations::agent(&shown) else { return };
                caller.history.count("desk_did", "tab_welcomed");
                NoticeKind::Welcome(Box::new(known), offers)
            }
            Some(Message::Notice(notice)) => match notice.notice {
                Some(NoticeBody::Offered(offer)) => match observations::offer(&offer) {
                    Some(offer) => NoticeKind::Offered(offer),
                    None => continue,
                },
                Some(NoticeBody::Presence(intent)) => {
                    NoticeKind::Presence(observations::is_available(Some(&intent)))
                }
                Some(NoticeBody::Assigned(assigned)) => match assigned.conversation.parse() {
                    Ok(id) => NoticeKind::Assigned(id),
                    Err(_) => continue,
                },
                Some(NoticeBody::Released(released)) => match released.conversation.parse() {
                    Ok(id) => NoticeKind::Released(id),
                    Err(_) => continue,
                },
                Some(NoticeBody::Ended(ended)) => match ended.conversation.parse() {
                    Ok(id) => NoticeKind::Ended(id),
                    Err(_) => continue,
                },
                Some(NoticeBody::SessionEnded(ended)) => NoticeKind::SessionEnded(ended.reason),
                _ => continue,
            },
            _ => continue,
        };
        let (cursor, stream) = (response.cursor, link.number);
        caller.history.desk_notice(DeskNotice {
            agent,
            epoch,
            stream,
            claimed: None,
            at_us: now_us(),
            cursor,
            said,
        });
    }
}

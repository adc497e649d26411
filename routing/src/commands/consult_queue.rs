//! `ConsultQueue`: a conversation's owner consults the next available agent of a queue.

use super::checks::{Answered, done, not_allowed};
use super::consult::to_consult_about;
use super::start::{Admission, Placement, check_room, enter};
use crate::command::By;
use crate::domain::{Cx, Domain, PlaceKind, State};
use crate::event::{EventKind, Revoked, Subject};
use crate::outcome::DoneWhat;
use crate::{ConversationId, QueueId};

pub(super) fn apply(
    domain: &mut Domain,
    cx: &mut Cx<'_>,
    id: ConversationId,
    queue: QueueId,
    by: &By,
) -> Answered {
    let (no, owner) = to_consult_about(domain, id, by)?;
    let queues = Box::new([domain.named_queue(queue)?]);
    if domain.enquires_about(no).is_some() {
        return not_allowed("it is an enquiry itself: transfer it to whoever knows, or end it");
    }
    let former = domain.conv(no).enquiry.as_deref().map(|former| domain.conv(*former));
    let gives_room =
        former.is_some_and(|former| former.state == State::Waiting && former.queues.contains(&queues[0]));
    if !gives_room {
        check_room(domain, PlaceKind::Queues, &*queues)?;
    }
    domain.check_classes(&[], domain.conv(no).own_weight)?;

    domain.end_enquiry(cx, no, by.clone());
    domain.end_left_over(cx);
    if domain.conv(no).offer.is_some() {
        domain.take_offers(cx, no, Revoked::Transferred);
    }
    let conversation = domain.conv(no);
    let (customer, reference) = (conversation.customer().to_owned(), conversation.reference().to_owned());
    let (touchpoint, channel, priority) =
        (conversation.touchpoint, conversation.channel, conversation.priority);
    let admission = Admission {
        touchpoint,
        customer: &customer,
        reference: &reference,
        priority: Some(priority),
        arrived_at: cx.now,
        hops: 0,
        seeks: Box::default(),
        resumes: None,
        weight: conversation.own_weight,
        continues: Some(id),
        enquires: Some(no),
        stays_with_agent: conversation.stays_with_agent,
    };
    let accept = conversation.accept;
    let placement = Placement { place: PlaceKind::Queues, queues, accept, priority, fallback: None };
    let enquiry = enter(domain, cx, &admission, channel, placement, |enquiry| EventKind::Arrived {
        conversation: enquiry,
        touchpoint: touchpoint.id(id.domain),
        channel,
        priority,
        customer: customer.clone(),
        reference: reference.clone(),
        continues: Some(id),
    })?;
    let (owner, by) = (owner.id(domain.id), by.clone());
    domain.emit(cx, EventKind::EnquiryStarted { conversation: id, owner, enquiry, queue, by });
    done(DoneWhat::Ok, Subject::Conversation(id))
}

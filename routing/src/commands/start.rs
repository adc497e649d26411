//! `Start`: a conversation arrives.

use super::checks::{Answered, done, invalid, text};
use super::{assign, validate};
use crate::command::{Arrival, By};
use crate::domain::{
    AgentNo, Asked, ConvNo, Conversation, Cx, Domain, Handled, PlaceKind, QueueNo, State, TouchNo,
};
use crate::event::{EventKind, Subject};
use crate::outcome::DoneWhat;
use crate::settings::limits::{CONVERSATIONS_LIVE_MAX, QUEUES_PER_CONVERSATION_MAX, TEXT_BYTES_MAX};
use crate::settings::{AcceptMode, RoutingMode};
use crate::{
    Channel, ConversationId, LogTime, Points, Priority, QueueId, Rejected, Span, Version, feature_level,
};

/// How an inbox conversation is offered, should it come to a queue later.
const INBOX_ACCEPT: AcceptMode = AcceptMode::Manual { ring: Span::seconds(30) };

/// A conversation as it comes in.
pub(super) struct Admission<'a> {
    pub(super) touchpoint: TouchNo,
    pub(super) customer: &'a str,
    pub(super) reference: &'a str,
    /// Overrides the touchpoint's.
    pub(super) priority: Option<Priority>,
    pub(super) arrived_at: LogTime,
    pub(super) hops: u32,
    /// What it asks for.
    pub(super) seeks: Box<[Asked]>,
    /// The abandoned conversation whose place it has, and with it the arrival.
    pub(super) resumes: Option<ConvNo>,
    /// What it weighs instead of what its channel does.
    pub(super) weight: Option<Points>,
    /// What it goes on from.
    pub(super) continues: Option<ConversationId>,
    /// What it is an enquiry about.
    pub(super) enquires: Option<ConvNo>,
    pub(super) stays_with_agent: bool,
}

/// Where a conversation that comes in waits, and how it is offered there.
pub(super) struct Placement {
    pub(super) place: PlaceKind,
    pub(super) queues: Box<[QueueNo]>,
    pub(super) accept: AcceptMode,
    pub(super) priority: Priority,
    /// After how long a dedicated line gives way to these queues.
    pub(super) fallback: Option<Span>,
}

impl Placement {
    /// A touchpoint's channel and routing.
    fn of(domain: &Domain, touchpoint: TouchNo, own_priority: Option<Priority>) -> (Channel, Self) {
        let settings = &domain.touchpoints.get(touchpoint.0).expect("just found").settings;
        let channel = settings.channel;
        let numbers = |queues: &[QueueId]| {
            queues.iter().filter_map(|queue| QueueNo::of(*queue, domain.id)).collect::<Box<[_]>>()
        };
        let (place, queues, accept, priority, fallback) = match &settings.mode {
            RoutingMode::Simplified { queues } => {
                (PlaceKind::Inbox, numbers(queues), INBOX_ACCEPT, Priority::default(), None)
            }
            RoutingMode::Dedicated { agent, accept, fallback } => {
                let agent = AgentNo::of(*agent, domain.id).expect("checked when the touchpoint was made");
                let queues = fallback.map_or_else(Box::default, |(queue, _)| numbers(&[queue]));
                (
                    PlaceKind::Dedicated(agent),
                    queues,
                    *accept,
                    Priority::default(),
                    fallback.map(|(_, after)| after),
                )
            }
            RoutingMode::ToQueue(step) => {
                (PlaceKind::Queues, numbers(&step.queues), step.accept, step.priority, None)
            }
        };
        (channel, Self { place, queues, accept, priority: own_priority.unwrap_or(priority), fallback })
    }

    /// Takes the routing that an arrival names.
    fn follow(&mut self, domain: &Domain, arrival: &Arrival) -> Result<(), Rejected> {
        if !arrival.queues.is_empty() {
            validate::queues(domain, &arrival.queues, 1, QUEUES_PER_CONVERSATION_MAX)?;
            self.queues = arrival.queues.iter().filter_map(|queue| QueueNo::of(*queue, domain.id)).collect();
            if let PlaceKind::Dedicated(_) = self.place {
                (self.place, self.fallback) = (PlaceKind::Queues, None);
            }
        }
        if let Some(accept) = arrival.accept {
            validate::accept(accept)?;
            self.accept = accept;
            if self.place == PlaceKind::Inbox {
                self.place = PlaceKind::Queues;
            }
        }
        Ok(())
    }
}

pub(super) fn apply(domain: &mut Domain, cx: &mut Cx<'_>, arrival: &Arrival) -> Answered {
    let owner = arrival.owner.map(|desk| domain.desk(desk)).transpose()?;
    let (criteria, weight) = (&arrival.criteria, arrival.weight);
    text("customer", &arrival.customer, TEXT_BYTES_MAX)?;
    text("reference", &arrival.reference, TEXT_BYTES_MAX)?;
    if arrival.continues.is_some_and(|continued| continued.domain != domain.id) {
        return invalid("continues", "a conversation of another domain");
    }
    let touchpoint = domain.named_touchpoint(arrival.touchpoint)?;
    let (channel, mut placement) = Placement::of(domain, touchpoint, arrival.priority);
    placement.follow(domain, arrival)?;
    let mut seeks = match criteria {
        Some(own) => {
            if placement.place == PlaceKind::Inbox && !own.steps.is_empty() {
                return invalid(
                    "criteria",
                    "what is pulled from an inbox asks for nobody: use a touchpoint that routes",
                );
            }
            super::criteria::check(domain, own).map(|()| domain.numbered(own))?
        }
        None => domain.touchpoints.get(touchpoint.0).expect("just found").criteria.clone(),
    };
    if let Some(weight) = weight {
        super::weights::check(domain, channel, weight)?;
    }
    if let Some(owner) = owner {
        if !arrival.ignores_capacity {
            assign::check_room_for(domain, owner, channel, weight.unwrap_or(domain.weight(channel)))?;
        }
        // It passes through the agent's own line, so that no queue counts it as answered.
        (placement.place, placement.fallback, seeks) = (PlaceKind::Dedicated(owner), None, Box::default());
    }
    let continues = arrival.continues.and_then(|former| ConvNo::of(former, domain.id));
    domain.find_last_agent(&mut seeks, continues);
    let resumes = continues.filter(|former| owner.is_none() && domain.resumes(cx, *former, channel));
    let admission = Admission {
        touchpoint,
        customer: &arrival.customer,
        reference: &arrival.reference,
        priority: arrival.priority,
        arrived_at: resumes.map_or(cx.now, |former| domain.conv(former).arrived_at),
        hops: 0,
        seeks,
        resumes,
        weight,
        continues: arrival.continues,
        enquires: None,
        stays_with_agent: arrival.stays_with_agent,
    };
    let priority = placement.priority;
    let id = enter(domain, cx, &admission, channel, placement, |id| EventKind::Arrived {
        conversation: id,
        touchpoint: arrival.touchpoint,
        channel,
        priority,
        customer: arrival.customer.clone(),
        reference: arrival.reference.clone(),
        continues: arrival.continues,
    })?;
    if let Some(owner) = owner {
        assign::pull(domain, cx, ConvNo(id.number), owner);
        return done(
            DoneWhat::Assigned { conversation: id, agent: owner.id(domain.id) },
            Subject::Conversation(id),
        );
    }
    let (offer, agent) = (None, None);
    let what = match resumes {
        Some(_) => DoneWhat::Resumed { id, offer, agent },
        None => DoneWhat::Conversation { id, offer, agent },
    };
    done(what, Subject::Conversation(id))
}

/// Takes a conversation in, routed as its touchpoint says, and tells of it by this event.
///
/// # Errors
/// The domain, or every queue it could wait in, is full; nothing was changed.
pub(super) fn admit(
    domain: &mut Domain,
    cx: &mut Cx<'_>,
    admission: &Admission<'_>,
    event: impl FnOnce(ConversationId, Channel, Priority) -> EventKind,
) -> Result<ConversationId, Rejected> {
    let (channel, placement) = Placement::of(domain, admission.touchpoint, admission.priority);
    let priority = placement.priority;
    enter(domain, cx, admission, channel, placement, |id| event(id, channel, priority))
}

/// Admits a conversation with this channel and placement. Its arrival event is emitted first.
///
/// # Errors
/// As of [`admit`].
pub(super) fn enter(
    domain: &mut Domain,
    cx: &mut Cx<'_>,
    admission: &Admission<'_>,
    channel: Channel,
    placement: Placement,
    event: impl FnOnce(ConversationId) -> EventKind,
) -> Result<ConversationId, Rejected> {
    let Placement { place, queues, accept, priority, fallback } = placement;
    // What is pulled from an inbox asks for nobody.
    let seeks = if place == PlaceKind::Inbox { &[][..] } else { &admission.seeks };
    check_room(domain, place, &queues)?;
    domain.check_classes(seeks, admission.weight)?;

    domain.counters.conversation += 1;
    let no = ConvNo(domain.counters.conversation);
    let id = no.id(domain.id);
    let mut texts = String::with_capacity(admission.customer.len() + admission.reference.len());
    texts.push_str(admission.customer);
    texts.push_str(admission.reference);
    let fallback_deadline = fallback.map(|after| cx.now + after);
    let conversation = Conversation {
        no,
        version: Version(0),
        touchpoint: admission.touchpoint,
        channel,
        priority,
        state: State::Waiting,
        place,
        arrived_at: admission.arrived_at,
        waits_since: cx.now,
        queues,
        accept,
        offer: None,
        excluded: Vec::new(),
        waive_at: None,
        hold_until: None,
        held_by: None,
        hops: admission.hops,
        weight: Points(0),
        from_queue: None,
        wait_deadline: None,
        fallback_deadline,
        work_deadline: None,
        grace_deadline: None,
        forget_at: None,
        texts: texts.into_boxed_str(),
        customer_bytes: u16::try_from(admission.customer.len()).expect("bounded above"),
        assigned_at: None,
        ended_at: None,
        last_agent: None,
        departure: None,
        seeking: None,
        standing: None,
        handled: Handled::default(),
        calling: None,
        own_weight: None,
        resumed: false,
        continues: admission.continues.filter(|_| cx.level >= feature_level::RELEASED).map(Box::new),
        enquiry: None,
        also: None,
        refusals: None,
        stopped: None,
        stays_with_agent: admission.stays_with_agent && cx.level >= feature_level::STAYS_WITH_AGENT,
        listed: crate::domain::Derived::default(),
    };
    domain.conversations.insert(no, conversation);
    domain.index.0.live += 1;
    domain.retime(no);
    domain.emit(cx, event(id));
    if let Some(about) = admission.enquires {
        domain.conv_mut(about).enquiry = Some(Box::new(no));
    }
    if let Some(former) = admission.resumes {
        domain.conv_mut(former).resumed = true;
        let (from, arrived_at) = (former.id(domain.id), admission.arrived_at);
        domain.emit(cx, EventKind::Resumed { conversation: id, from, arrived_at });
    }
    if !seeks.is_empty() {
        domain.seek(no, seeks.into());
        let criteria = domain.criteria_view(seeks);
        domain.emit(cx, EventKind::CriteriaChanged { conversation: id, criteria, by: By::System });
    }
    if let Some(weight) = admission.weight {
        domain.came_weighing(cx, no, weight);
    }
    domain.enter_place(cx, no, None);
    Ok(id)
}

/// Refuses when the domain, or every queue it could wait in, is full.
pub(super) fn check_room(domain: &Domain, place: PlaceKind, queues: &[QueueNo]) -> Result<(), Rejected> {
    if domain.index.0.live >= CONVERSATIONS_LIVE_MAX {
        return Err(Rejected::Full {
            what: "the domain's live conversations".to_owned(),
            limit: CONVERSATIONS_LIVE_MAX,
            remedy: "try again when some have ended".to_owned(),
        });
    }
    let full = |queue: &QueueNo| domain.queue(*queue).waiting() >= domain.queue(*queue).settings.waiting_max;
    if !matches!(place, PlaceKind::Dedicated(_)) && queues.iter().all(full) {
        let limit = queues.iter().map(|queue| domain.queue(*queue).settings.waiting_max).max().unwrap_or(0);
        return Err(Rejected::Full {
            what: "every queue of the touchpoint".to_owned(),
            limit,
            remedy: "try again later, or raise waiting_max".to_owned(),
        });
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::command::Arrival;
    use crate::feature_level::IGNORES_CAPACITY;
    use crate::settings::RoutingMode;
    use crate::table_testing::{Fixture, Row, as_it_is, play};
    use crate::testing::{DOMAIN, supervisor};
    use crate::{Channel, Command, ConversationId, DomainId, Points, Priority, Span, TouchpointId};

    fn arrival(touchpoint: TouchpointId) -> Arrival {
        let (customer, reference) = ("c".to_owned(), String::new());
        Arrival { reference, ..Arrival::new(touchpoint, customer) }
    }

    fn call(s: &mut Fixture) -> Command {
        Command::Start(arrival(s.voice))
    }

    fn mail(s: &mut Fixture) -> Command {
        Command::Start(arrival(s.mail))
    }

    fn continuing(s: &Fixture, domain: DomainId) -> Command {
        let continues = Some(ConversationId::new(domain, 77));
        Command::Start(Arrival { continues, ..arrival(s.voice) })
    }

    /// The queue takes one at a time, and one waits there.
    fn full(s: &mut Fixture) {
        let mut settings = s.world.shard.queue(s.queue).expect("made").settings;
        settings.waiting_max = 1;
        s.world.ok(Command::UpdateQueue { queue: s.queue, settings });
        s.waiting();
    }

    #[test]
    fn table() {
        let rows: &[Row] = &[
            ("nobody", as_it_is, call, "done", "Arrived Waiting"),
            ("somebody", |s| s.ready(s.a), call, "done", "Arrived Waiting Offered"),
            ("an inbox offers to nobody", |s| s.ready(s.a), mail, "done", "Arrived Waiting"),
            (
                "a call does not fit beside a call",
                |s| {
                    s.assigned();
                },
                call,
                "done",
                "Arrived Waiting",
            ),
            (
                "unknown touchpoint",
                as_it_is,
                |_| Command::Start(arrival(TouchpointId::new(DOMAIN, 9))),
                "Unknown",
                "",
            ),
            (
                "a deleted one",
                |s| {
                    s.world.ok(Command::DeleteTouchpoint { touchpoint: s.voice });
                },
                call,
                "Unknown",
                "",
            ),
            ("continues a forgotten one", as_it_is, |s| continuing(s, DOMAIN), "done", "Arrived Waiting"),
            ("continues one of another domain", as_it_is, |s| continuing(s, DomainId(2)), "Invalid", ""),
            (
                "too long a text",
                as_it_is,
                |s| Command::Start(Arrival { customer: "x".repeat(1_025), ..arrival(s.voice) }),
                "Invalid",
                "",
            ),
            ("full", full, call, "Full queued", ""),
            ("full, its inbox counts", full, mail, "Full queued", ""),
            (
                "an offered one waits no more",
                |s| {
                    full(s);
                    s.ready(s.a);
                },
                call,
                "done offered",
                "Arrived Waiting",
            ),
            (
                "full, but the other queue is not",
                |s| {
                    full(s);
                    s.voice = s.world.touchpoint(Channel::Voice, &[s.queue, s.plain]);
                },
                call,
                "done queued",
                "Arrived Waiting",
            ),
            (
                "dedicated is never full",
                |s| {
                    full(s);
                    s.voice = s.dedicated(Some((s.queue, Span::seconds(9))));
                },
                call,
                "done queued",
                "Arrived Waiting",
            ),
        ];
        play(rows);
    }

    #[test]
    fn an_owner_who_ignores_the_capacity_is_not_refused() {
        fn on_a_call(s: &mut Fixture) {
            s.world.ok(Command::SetLevel { level: IGNORES_CAPACITY });
            s.set(|settings| settings.overdraft = false);
            s.assigned();
        }
        fn without_calls(s: &mut Fixture) {
            s.world.ok(Command::SetLevel { level: IGNORES_CAPACITY });
            s.change(s.a.agent, |settings| settings.channels = [Channel::Chat].into_iter().collect());
        }
        fn ordinary(s: &mut Fixture) -> Command {
            Command::Start(Arrival { owner: Some(s.a), ..arrival(s.voice) })
        }
        fn urgent(s: &mut Fixture) -> Command {
            Command::Start(Arrival { owner: Some(s.a), ignores_capacity: true, ..arrival(s.voice) })
        }
        let rows: &[Row] = &[
            ("no room", on_a_call, ordinary, "NoCapacity assigned", ""),
            ("no room, ignored", on_a_call, urgent, "done assigned", "Arrived Waiting Assigned"),
            ("not its channel", without_calls, ordinary, "NotAllowed", ""),
            ("not its channel, ignored", without_calls, urgent, "done", "Arrived Waiting Assigned"),
        ];
        play(rows);
    }

    #[test]
    fn priorities() {
        let mut s = Fixture::new();
        let accept = crate::settings::AcceptMode::Manual { ring: Span::seconds(20) };
        let step = crate::settings::ToQueue { queues: vec![s.queue], priority: Priority(5), accept };
        let with = s.world.touchpoint_with(Channel::Voice, RoutingMode::ToQueue(step));
        for (touchpoint, own, expected) in
            [(with, None, 5), (with, Some(7), 7), (s.mail, None, 0), (s.mail, Some(3), 3)]
        {
            let (id, _) = s.world.started(touchpoint, own.map(Priority));
            assert_eq!(s.world.shard.conversation(id).expect("known").priority, Priority(expected));
        }
    }

    #[test]
    fn the_agent_takes_highest_priority_then_age_and_wrap_up_room_counts() {
        let mut s = Fixture::new();
        let chat = s.world.touchpoint(Channel::Chat, &[s.queue]);
        let ids: Vec<_> = [0, 9, 0, 9, 0].map(|p| s.world.started(chat, Some(Priority(p))).0).into();
        s.change(s.a.agent, |settings| settings.capacity = Points(99));
        s.ready(s.a);
        let offered: Vec<bool> = ids.iter().map(|id| s.world.stage(*id) == "offered").collect();
        assert_eq!(offered, [true, true, false, true, false]);
        assert_eq!(s.world.load(s.a), 75);
    }

    fn stage_after(s: &mut Fixture, seconds: u64) -> (&'static str, Vec<String>) {
        s.pass(seconds);
        s.world.tick();
        (s.stage(), s.world.events())
    }

    #[test]
    fn a_dedicated_one_waits_for_its_agent_then_falls_back() {
        let mut s = Fixture::new();
        s.ready(s.b);
        s.dedicated(Some((s.plain, Span::seconds(9))));
        assert_eq!(stage_after(&mut s, 8), ("queued", vec![]), "the other is free and gets nothing");
        assert_eq!(stage_after(&mut s, 1).1, ["Waiting", "Offered"]);
        assert_eq!(s.world.offer_of(s.id).map(|(_, agent)| agent), Some(s.b.agent));

        let mut s = Fixture::new();
        s.ready(s.a);
        s.dedicated(Some((s.plain, Span::seconds(9))));
        assert_eq!(s.stage(), "offered");
        assert_eq!(
            stage_after(&mut s, 9).1,
            ["OfferEnded", "Waiting", "Offered"],
            "offered all the same: its time is over"
        );

        let mut s = Fixture::new();
        s.ready(s.b);
        s.dedicated(None);
        assert_eq!(stage_after(&mut s, 3_600), ("queued", vec![]));
        s.ready(s.a);
        assert_eq!(s.world.events(), ["PresenceChanged", "Offered"]);
        s.world.accept(s.id);
        s.world.ok(Command::LogOut { agent: s.a.agent, by: supervisor() });
        assert_eq!(s.stage(), "queued", "waits for its agent again");
    }

    #[test]
    fn the_continued_conversation_is_shown_and_stored_from_its_level_on() {
        for at_level in [crate::feature_level::FIRST, crate::feature_level::RELEASED] {
            let mut s = Fixture::new();
            s.world.ok(Command::SetLevel { level: at_level });
            s.abandoned();
            let former = s.id;
            let (touchpoint, customer, reference) = (s.voice, "c".to_owned(), String::new());
            let arrival =
                Arrival { reference, continues: Some(former), ..Arrival::new(touchpoint, customer) };
            s.world.ok(Command::Start(arrival));
            let again = crate::ConversationId::new(former.domain, former.number + 1);
            let shown = |s: &Fixture| s.world.shard.conversation(again).expect("known").continues;
            assert_eq!(shown(&s), (at_level >= crate::feature_level::RELEASED).then_some(former));
            let before = shown(&s);
            s.world.shard = crate::testing::through_bytes(&mut s.world.shard);
            assert_eq!(shown(&s), before);
        }
    }
}

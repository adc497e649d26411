//! Work that can be interrupted.

use crate::command::{By, Desk, TransferFallback, TransferTarget};
use crate::event::EventKind;
use crate::settings::{AcceptMode, DomainSetting, QueueSetting};
use crate::table_testing::{Fixture, Row, as_it_is, play};
use crate::testing::{DOMAIN, supervisor, through_bytes};
use crate::view::Gate;
use crate::{
    Channel, ChannelSet, Command, ConversationId, Points, Rejected, Span, TouchpointId, feature_level,
};

fn raised(s: &mut Fixture) {
    s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
}

fn set(channels: &[Channel], by: By) -> Command {
    DomainSetting::Interruptible(channels.iter().copied().collect()).set(by)
}

/// E-mails, which weigh 20, can be interrupted.
fn mails_wait(s: &mut Fixture) {
    raised(s);
    s.world.ok(set(&[Channel::Email], supervisor()));
}

#[test]
fn it_is_said() {
    let odd = |_: &mut Fixture| DomainSetting::Interruptible(ChannelSet(0x80)).set(supervisor());
    let rows: &[Row] = &[
        (
            "some",
            raised,
            |_| set(&[Channel::Email, Channel::Chat], supervisor()),
            "done",
            "InterruptibleChanged",
        ),
        ("the same", mails_wait, |_| set(&[Channel::Email], By::System), "done", ""),
        ("none", mails_wait, |_| set(&[], supervisor()), "done", "InterruptibleChanged"),
        ("calls", raised, |_| set(&[Channel::Voice, Channel::Email], supervisor()), "Invalid", ""),
        ("no channel", raised, odd, "Invalid", ""),
        ("by an agent", raised, |s| set(&[], By::Agent(s.a)), "NotAllowed", ""),
        ("by an old session", raised, |s| set(&[], By::Agent(s.stale())), "StaleEpoch", ""),
        ("below its level", as_it_is, |_| set(&[], supervisor()), "Level", ""),
    ];
    play(rows);
}

/// Conversations of a channel, and whether each rings.
fn start(s: &mut Fixture, touchpoint: TouchpointId, count: usize) -> Vec<ConversationId> {
    (0..count).map(|_| s.world.start(touchpoint)).collect()
}

fn rings(s: &Fixture, ids: &[ConversationId]) -> Vec<bool> {
    ids.iter().map(|id| s.rings(*id).is_some()).collect()
}

fn close(s: &mut Fixture, conversation: ConversationId) {
    s.world.ok(Command::ForceClose { conversation, reason: "r".into(), by: supervisor() });
}

/// One worked example: docs/integrate/capacity.md goes through it with the same numbers.
#[test]
fn letters_and_a_call() {
    let mut s = Fixture::new();
    mails_wait(&mut s);
    let queues = [s.plain];
    let (mails, chats) =
        (s.world.touchpoint(Channel::Email, &queues), s.world.touchpoint(Channel::Chat, &queues));
    let calls = s.world.touchpoint(Channel::Voice, &queues);
    let ana = s.a;
    s.set(|settings| settings.weights[Channel::Chat.index()] = Points(25));
    s.ready(ana);
    let letters = start(&mut s, mails, 6);
    assert_eq!((rings(&s, &letters), s.world.load(ana)), (vec![true, true, true, true, true, false], 100));
    for letter in &letters[..5] {
        s.world.accept(*letter);
    }
    let call = s.world.start(calls);
    assert_eq!((s.rings(call), s.world.load(ana)), (Some(ana.agent), 151), "the letters are laid aside");
    s.world.accept(call);
    let chats = start(&mut s, chats, 2);
    assert_eq!(
        (rings(&s, &chats), s.world.load(ana)),
        (vec![true, false], 176),
        "51 and 25, and not 25 more"
    );
    close(&mut s, chats[1]);
    close(&mut s, letters[0]);
    assert_eq!((s.rings(letters[5]), s.world.load(ana)), (None, 156), "all of it stands in a letter's way");
    close(&mut s, call);
    close(&mut s, chats[0]);
    assert_eq!((s.rings(letters[5]), s.world.load(ana)), (Some(ana.agent), 100));
}

fn pull(desk: Desk, conversation: ConversationId) -> Command {
    Command::Assign { desk, conversation }
}

/// The load above capacity is reported for the conversation's own pool.
#[test]
fn a_call_beside_emails_is_no_overdraft_and_an_email_beside_a_call_is() {
    let mut s = Fixture::new();
    mails_wait(&mut s);
    let ana = s.a;
    s.change(ana.agent, |settings| settings.capacity = Points(60));
    let overdraft = |s: &Fixture| {
        s.world.effects.events.iter().find_map(|event| match event.kind {
            EventKind::Assigned { overdraft, .. } => Some(overdraft),
            _ => None,
        })
    };
    for held in [0, 0, 0, 20] {
        s.in_inbox();
        s.world.ok(pull(ana, s.id));
        assert_eq!(overdraft(&s), Some(held));
    }
    s.ready(ana);
    s.waiting();
    s.world.accept(s.id);
    assert_eq!((overdraft(&s), s.world.load(ana)), (Some(0), 131));
    s.set(|settings| settings.overdraft = false);
    s.in_inbox();
    let refused = s.world.refused(pull(ana, s.id));
    assert_eq!(refused, Rejected::NoCapacity { load: 131, capacity: 60, weight: 20 });
    // By hand, too, only the call stands in the way of another one.
    let other = s.world.start(s.voice);
    let (target, fallback) = (TransferTarget::Agent(ana.agent), TransferFallback::Source);
    let transfer =
        Command::Transfer { conversation: other, target, fallback, by: supervisor(), criteria: None };
    let refused = s.world.refused(transfer);
    assert_eq!(refused, Rejected::NoCapacity { load: 51, capacity: 60, weight: 51 });
    let gates = s.world.shard.explain_wait(other).expect("known").agents;
    assert!(gates.contains(&(ana.agent, Gate::Capacity { free: 9, needed: 51 })), "{gates:?}");
}

/// Room is held among those who look at the same points: what is held for a call bars no letter, and the other way round.
#[test]
fn what_is_held_for_one_bars_its_like_alone() {
    use Channel::{Chat, Email, Sms, Whatsapp};
    for (heavy, light, other) in [(Chat, Sms, Email), (Email, Whatsapp, Chat)] {
        let mut s = Fixture::new();
        raised(&mut s);
        s.world.ok(set(&[Email, Whatsapp], supervisor()));
        s.set(|settings| {
            settings.weights = [Points(30); 7];
            settings.weights[Channel::Voice.index()] = Points::VOICE;
            settings.weights[heavy.index()] = Points(60);
        });
        let ana = s.a;
        s.change(ana.agent, |settings| settings.capacity = Points(80));
        s.ready(ana);
        let [heavy, light, other] =
            [heavy, light, other].map(|channel| s.world.touchpoint(channel, &[s.plain]));
        s.world.start(light);
        let (first, late) = (s.world.start(heavy), s.world.start(light));
        let held = s.world.shard.agent(ana.agent).expect("made").held_for;
        assert_eq!((s.rings(first), s.rings(late)), (None, None));
        assert_eq!(held.map(|(held, _)| held), Some(first), "50 points are free, 60 are needed");
        let gates = s.world.shard.explain_wait(late).expect("known").agents;
        assert!(gates.contains(&(ana.agent, Gate::HeldFor(first))), "{gates:?}");
        let beside = s.world.start(other);
        assert_eq!(s.rings(beside), Some(ana.agent), "it looks at other points");
    }
}

/// A change applies immediately to waiting conversations, and takes no work from any agent.
#[test]
fn a_change_frees_and_takes_nothing_away() {
    let mut s = Fixture::new();
    raised(&mut s);
    let ana = s.a;
    let mails = s.world.touchpoint(Channel::Email, &[s.queue]);
    s.ready(ana);
    let letters = start(&mut s, mails, 5);
    s.waiting();
    assert_eq!(s.rings(s.id), None);
    s.world.ok(set(&[Channel::Email], supervisor()));
    assert_eq!(s.rings(s.id), Some(ana.agent));
    s.world.ok(set(&[], supervisor()));
    assert_eq!((rings(&s, &letters), s.rings(s.id)), (vec![true; 5], Some(ana.agent)));
    assert_eq!(s.world.load(ana), 151);
}

#[test]
fn a_snapshot_knows_it_and_what_is_laid_aside() {
    let mut s = Fixture::new();
    mails_wait(&mut s);
    let mails = s.world.touchpoint(Channel::Email, &[s.queue]);
    s.ready(s.a);
    start(&mut s, mails, 5);
    let copy = through_bytes(&mut s.world.shard);
    assert_eq!(copy, s.world.shard);
    s.world.shard = copy;
    assert_eq!(
        s.world.shard.domain(DOMAIN).expect("made").settings.interruptible,
        ChannelSet::default().with(Channel::Email)
    );
    s.waiting();
    assert_eq!((s.rings(s.id), s.world.load(s.a)), (Some(s.a.agent), 151));
}

/// Who holds room for a call may be the one at whom a letter rings too.
#[test]
fn an_email_is_offered_to_agents_who_reserve_capacity_for_calls() {
    let mut s = Fixture::new();
    mails_wait(&mut s);
    let (queue, ana, ben) = (s.queue, s.a, s.b);
    s.world.ok(QueueSetting::SimultaneousOffers(2).set(queue, supervisor()));
    s.set(|settings| settings.weights[Channel::Chat.index()] = Points(50));
    let [chats, mails] = [Channel::Chat, Channel::Email].map(|channel| s.world.touchpoint(channel, &[queue]));
    s.change(ben.agent, |settings| settings.channels = ChannelSet::default().with(Channel::Email));
    s.ready(ben);
    s.pass(1);
    s.ready(ana);
    s.world.start(chats);
    s.waiting();
    let late = s.world.start(chats);
    assert_eq!((s.rings(s.id), s.rings(late)), (None, None), "the call needs 51, the chat waits behind it");
    let letter = s.world.start(mails);
    let letter = s.world.shard.conversation(letter).expect("known");
    let at: Vec<_> = letter.offers().map(|offer| offer.agent).collect();
    assert_eq!(at, [ben.agent, ana.agent]);
}

#[test]
fn a_dedicated_email_counts_all_points() {
    let mut s = Fixture::new();
    mails_wait(&mut s);
    let accept = AcceptMode::Automatic { confirm: Span::seconds(5) };
    let mode = crate::settings::RoutingMode::Dedicated { agent: s.a.agent, accept, fallback: None };
    let own = s.world.touchpoint_with(Channel::Email, mode);
    s.offered();
    s.world.accept(s.id);
    let letters = start(&mut s, own, 3);
    assert_eq!((rings(&s, &letters), s.world.load(s.a)), (vec![true, true, false], 91));
}

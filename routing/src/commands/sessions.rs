//! `OpenSession`, `CloseSession` and `LoseLease`.

use super::checks::{Answered, done};
use crate::AgentId;
use crate::command::{By, Desk, Intent};
use crate::domain::{Cx, Domain};
use crate::event::{EventKind, Subject};
use crate::outcome::DoneWhat;
use crate::shard::PlantedBug;

pub(super) fn open(domain: &mut Domain, cx: &mut Cx<'_>, id: AgentId) -> Answered {
    let no = domain.named_agent(id)?;
    let most = domain.settings.devices;
    let agent = domain.agent_mut(no);
    agent.join_session(most);
    let (epoch, live) = (agent.epoch, agent.live_sessions().to_vec());
    domain.refresh(no);
    domain.note_person(cx, no);
    if !cx.planted(PlantedBug::GraceAfterReturn) {
        domain.clear_grace(no);
    }
    let event = match live.len() {
        1 => EventKind::SessionOpened { agent: id, epoch },
        _ => EventKind::DeviceJoined { agent: id, epoch, live },
    };
    domain.emit(cx, event);
    domain.dirty.agent(no);
    done(DoneWhat::Session(epoch), Subject::Agent(id))
}

pub(super) fn close(domain: &mut Domain, cx: &mut Cx<'_>, desk: Desk) -> Answered {
    let no = domain.desk(desk)?;
    if !domain.leave_session(cx, no, desk.epoch, false) {
        domain.lose_lease(cx, no);
        let intent = Intent::Unavailable { reason: "signed out".to_owned() };
        if domain.agent(no).intent != intent {
            domain.set_intent(cx, no, intent, By::Agent(desk));
        }
    }
    done(DoneWhat::Ok, Subject::Agent(desk.agent))
}

pub(super) fn lose(domain: &mut Domain, cx: &mut Cx<'_>, desk: Desk) -> Answered {
    let no = domain.desk(desk)?;
    if !domain.leave_session(cx, no, desk.epoch, true) {
        domain.lose_lease(cx, no);
    }
    done(DoneWhat::Ok, Subject::Agent(desk.agent))
}

#[cfg(test)]
mod tests {
    use crate::command::{Arrival, By, Intent, TransferFallback};
    use crate::feature_level::STAYS_WITH_AGENT;
    use crate::outcome::DoneWhat;
    use crate::settings::LeaseLoss;
    use crate::table_testing::{Fixture, Row, as_it_is, play};
    use crate::testing::DOMAIN;
    use crate::view::Lease;
    use crate::{AgentId, Channel, Command, Rejected, Span};

    fn open(s: &mut Fixture) -> Command {
        Command::OpenSession { agent: s.a.agent }
    }

    fn close(s: &mut Fixture) -> Command {
        Command::CloseSession { desk: s.a }
    }

    fn lose(s: &mut Fixture) -> Command {
        Command::LoseLease { desk: s.a }
    }

    #[test]
    fn table() {
        let rows: &[Row] = &[
            ("a second session: offers stay", Fixture::offered, open, "done offered", "SessionOpened"),
            (
                "back and still available: matched",
                |s| {
                    s.offered();
                    s.lose();
                },
                open,
                "done offered",
                "SessionOpened Offered",
            ),
            ("unknown", as_it_is, |_| Command::OpenSession { agent: AgentId::new(DOMAIN, 9) }, "Unknown", ""),
            (
                "close: offers are revoked",
                Fixture::offered,
                close,
                "done queued",
                "LeaseLost OfferEnded Waiting PresenceChanged",
            ),
            (
                "close keeps work for its grace",
                Fixture::assigned,
                close,
                "done assigned",
                "LeaseLost PresenceChanged",
            ),
            ("close, stale", as_it_is, |s| Command::CloseSession { desk: s.stale() }, "StaleEpoch", ""),
            ("close, lost already", Fixture::lose, close, "NoLease", ""),
            ("lose: the intent stays", Fixture::offered, lose, "done queued", "LeaseLost OfferEnded Waiting"),
            ("lose, stale", as_it_is, |s| Command::LoseLease { desk: s.stale() }, "StaleEpoch", ""),
            ("lose, lost already", Fixture::lose, lose, "NoLease", ""),
            (
                "lose: a transfer offer to it fails",
                |s| s.moving(TransferFallback::Source),
                |s| Command::LoseLease { desk: s.b },
                "done assigned",
                "LeaseLost OfferEnded TransferFailed",
            ),
        ];
        play(rows);
    }

    #[test]
    fn an_old_desk_is_stale_from_the_moment_of_a_new_one() {
        let mut s = Fixture::new();
        let old = s.a;
        s.a = s.world.desk(old.agent);
        assert_eq!(s.a.epoch.0, old.epoch.0 + 1);
        let refused = s.world.refused(Command::LoseLease { desk: old });
        assert_eq!(refused, Rejected::StaleEpoch { current: s.a.epoch });
        assert_eq!(s.world.shard.agent(old.agent).expect("made").lease, Lease::Live);
    }

    /// After the grace time of the channel, work is kept, waits again or ends; a wrap-up never waits.
    #[test]
    fn grace() {
        let cases = [
            (LeaseLoss::Keep, false, "assigned", ""),
            (LeaseLoss::Requeue, false, "queued", "Released Waiting"),
            (LeaseLoss::Close, false, "closed", "Ended"),
            (LeaseLoss::Keep, true, "wrapping", ""),
            (LeaseLoss::Requeue, true, "closed", "Ended"),
            (LeaseLoss::Close, true, "closed", "Ended"),
        ];
        for (then, wrapping, stage, events) in cases {
            for returns in [false, true] {
                let mut s = Fixture::new();
                s.set(|settings| {
                    settings.lease[Channel::Voice.index()].then = then;
                    settings.lease[Channel::Voice.index()].grace = Span::seconds(20);
                });
                if wrapping {
                    s.wrapping()
                } else {
                    s.assigned()
                }
                s.lose();
                s.pass(19);
                s.world.tick();
                assert!(s.world.events().is_empty(), "not before its time");
                if returns {
                    s.world.desk(s.a.agent);
                }
                s.pass(1);
                s.world.tick();
                let expected = if returns {
                    (if wrapping { "wrapping" } else { "assigned" }, String::new())
                } else {
                    (stage, events.to_owned())
                };
                let what = format!("{then:?}, wrapping: {wrapping}, returns: {returns}");
                assert_eq!((s.stage(), s.world.events().join(" ")), expected, "{what}");
                let lease = s.world.shard.agent(s.a.agent).expect("made").lease;
                assert_eq!(lease == Lease::Live, returns, "{what}");
            }
        }
    }

    /// The policy applies to the wrap-up alone, and a supervisor can still take the work back.
    #[test]
    fn a_conversation_that_stays_with_its_agent_outlasts_the_session() {
        type Step = fn(&mut Fixture);
        let closes: Step = |s| {
            s.world.ok(Command::CloseSession { desk: s.a });
        };
        let wraps_up: Step = |s| {
            s.world.ok(Command::EndContact { conversation: s.id, by: By::Agent(s.a) });
            s.lose();
        };
        let is_logged_out: Step = |s| {
            s.lose();
            s.world.ok(Command::LogOut { agent: s.a.agent, by: By::System });
        };
        let cases: [(&str, LeaseLoss, Step, &str); 5] = [
            ("lost", LeaseLoss::Requeue, Fixture::lose, "assigned"),
            ("lost, where work is closed", LeaseLoss::Close, Fixture::lose, "assigned"),
            ("closed", LeaseLoss::Requeue, closes, "assigned"),
            ("lost in the wrap-up", LeaseLoss::Requeue, wraps_up, "closed"),
            ("logged out", LeaseLoss::Requeue, is_logged_out, "queued"),
        ];
        for (what, then, step, stage) in cases {
            let mut s = Fixture::new();
            s.set(|settings| settings.lease[Channel::Voice.index()].then = then);
            let arrival =
                Arrival { owner: Some(s.a), stays_with_agent: true, ..Arrival::new(s.voice, "c".to_owned()) };
            s.world.ok(Command::SetLevel { level: STAYS_WITH_AGENT - 1 });
            assert!(matches!(s.world.refused(Command::Start(arrival.clone())), Rejected::Level { .. }));
            s.world.ok(Command::SetLevel { level: STAYS_WITH_AGENT });
            let DoneWhat::Assigned { conversation, .. } = s.world.ok(Command::Start(arrival)).what else {
                panic!("it starts with its owner");
            };
            s.id = conversation;
            step(&mut s);
            s.pass(25);
            s.world.tick();
            assert_eq!(s.stage(), stage, "{what}");
        }
    }

    #[test]
    fn the_intent_is_signed_out_after_closing_and_kept_after_loss() {
        for closes in [true, false] {
            let mut s = Fixture::new();
            s.ready(s.a);
            let command = if closes { close(&mut s) } else { lose(&mut s) };
            s.world.ok(command);
            let agent = s.world.shard.agent(s.a.agent).expect("made");
            let signed_out = Intent::Unavailable { reason: "signed out".to_owned() };
            assert_eq!(agent.intent, if closes { signed_out } else { Intent::Available });
            assert_eq!(agent.lease, Lease::LostSince(s.world.shard.now()));
        }
    }
}

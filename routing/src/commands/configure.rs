//! `Configure`: a configuration change together with its author.

use super::checks::{Answered, invalid, supervisors_only};
use crate::Command;
use crate::command::By;
use crate::domain::{Cx, Domain};

pub(super) fn apply(domain: &mut Domain, cx: &mut Cx<'_>, change: &Command, by: &By) -> Answered {
    domain.caller(by)?;
    supervisors_only(by)?;
    if !change.is_configuration() {
        return invalid("change", "not a change of a domain, a queue, an agent or a touchpoint");
    }
    cx.by = Some(by.clone());
    let answer = domain.carry_out(cx, change);
    cx.by = None;
    answer
}

#[cfg(test)]
mod tests {
    use crate::command::By;
    use crate::event::{EventKind, Subject};
    use crate::table_testing::{Fixture, name};
    use crate::testing::{DOMAIN, supervisor};
    use crate::{Command, Effects, RequestId, feature_level};

    fn by(change: Command, by: By) -> Command {
        Command::Configure { change: Box::new(change), by }
    }

    /// A fixture at the level of these commands, and a change that is no change.
    fn fixture() -> (Fixture, Command) {
        let mut s = Fixture::new();
        s.world.ok(Command::SetLevel { level: feature_level::RELEASED });
        let settings = s.world.shard.queue(s.queue).expect("made").settings;
        let same = Command::UpdateQueue { queue: s.queue, settings };
        (s, same)
    }

    #[test]
    fn who_changes_something_is_told_right_before_the_change() {
        let (mut s, update) = fixture();
        let settings = s.world.shard.queue(s.queue).expect("made").settings;
        let delete = Command::DeleteAgent { agent: s.b.agent };
        for (change, events) in [
            (update.clone(), "ChangedBy QueueChanged"),
            (Command::CreateQueue { settings }, "ChangedBy QueueCreated"),
            (delete, "ChangedBy AgentDeleted"),
        ] {
            s.world.ok(by(change, supervisor()));
            assert_eq!(s.world.events().join(" "), events);
        }
        s.world.ok(by(update.clone(), supervisor()));
        let told = EventKind::ChangedBy { what: Subject::Queue(s.queue), by: supervisor() };
        assert_eq!(s.world.effects.events[0].kind, told);
        s.world.ok(update);
        assert_eq!(s.world.events(), ["QueueChanged"], "nobody is named, not even the last one");
    }

    #[test]
    fn only_supervisors_configure_and_only_configuration() {
        let (mut s, change) = fixture();
        let pause = Command::PauseQueue { queue: s.queue, paused: true, by: supervisor() };
        for (command, refusal) in [
            (by(change.clone(), By::Customer), "NotAllowed"),
            (by(change.clone(), By::Agent(s.a)), "NotAllowed"),
            (by(pause, supervisor()), "Invalid"),
            (by(by(change, supervisor()), supervisor()), "Invalid"),
        ] {
            assert_eq!(name(&s.world.refused(command)), refusal);
        }
    }

    /// A client that comes again may reach a node that does not say who it is.
    #[test]
    fn who_asks_is_not_part_of_what_is_asked() {
        let (mut s, change) = fixture();
        let made_ms = s.world.entry(DOMAIN, Command::Tick, None).wall_ms;
        let id = Some(RequestId(u128::from(made_ms) << 80 | 7));
        let mut ask = |command| {
            let entry = s.world.entry(DOMAIN, command, id);
            s.world.shard.apply(&entry, &mut Effects::default())
        };
        let first = ask(by(change.clone(), supervisor()));
        assert!(first.is_ok());
        assert_eq!(ask(change.clone()), first);
        assert_eq!(ask(by(change, By::System)), first);
    }
}

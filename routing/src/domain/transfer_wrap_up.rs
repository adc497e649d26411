//! Wrap-up time for an agent who has transferred a conversation (the setting `transfer_wrap_up`).

use super::{Cx, Domain};
use crate::command::{By, Intent};
use crate::deadlines::Due;
use crate::{Command, EventKind, Span};

impl Domain {
    /// Gives that time to the agent who has earned it by a command, whose events start at `first_event`.
    pub(crate) fn wrap_up_transfer(&mut self, cx: &mut Cx<'_>, command: &Command, first_event: usize) {
        if self.settings.transfer_wrap_up == Span::ZERO {
            return;
        }
        let agent = cx.effects.events[first_event..].iter().find_map(|event| match (command, &event.kind) {
            (
                Command::Transfer { .. }
                | Command::Accept { .. }
                | Command::Connected { .. }
                | Command::CompleteConsult { .. },
                EventKind::Released { agent, .. },
            ) => Some(*agent),
            (Command::ConnectFailed { desk, .. }, EventKind::CallbackTried { .. }) => Some(desk.agent),
            _ => None,
        });
        let Some(no) = agent.and_then(|agent| self.named_agent(agent).ok()) else { return };
        if self.agent(no).takes_offers() {
            let until = cx.now + self.settings.transfer_wrap_up;
            self.set_intent(cx, no, Intent::Unavailable { reason: "wrap_up".to_owned() }, By::System);
            self.agent_mut(no).miss_return = Some(until);
            self.index.0.deadlines.add(until, Due::MissReturn(no));
        }
    }
}

//! The kinds of steps. Each has one file with its settings, exits, checks and run. [`card`] and [`translation`] are
//! parts of steps.
//!
//! `docs/contribute/flow-steps.md` explains how to add one.

pub mod action;
pub mod assign;
pub mod bot;
pub mod callback;
pub mod card;
pub mod close;
pub mod condition;
pub mod forward;
pub mod hours;
pub mod look_up;
pub mod message;
pub mod question;
pub mod return_to_caller;
pub mod send_link;
pub mod send_template;
pub mod set;
pub mod split;
pub mod sub_flow;
pub mod translation;
pub mod voicemail;
pub mod wait;

use crate::check::OnCall;
use crate::check::settings::Check;
use crate::check::uses::Uses;
use crate::exits::Exit;
use crate::format::Step;
use crate::run::Input;
use crate::run::machine::{Machine, StepResult};
use crate::spoken::{Speaker, Utterance};

/// What the checks and the engine need from a step. The step's settings implement it.
pub(crate) trait Behaviour {
    /// All exits, connected or not. `step` has the connections, for an exit that depends on the others.
    fn exits(&self, step: &Step) -> Vec<Exit<'_>>;

    /// Whether a run always waits before it takes this exit. Every loop must contain such an exit.
    fn waits_before(&self, _exit: &str) -> bool {
        false
    }

    /// The exit after a customer's silence. The flow's default for timeouts applies to it.
    fn silence_exit(&self) -> Option<&'static str> {
        None
    }

    /// Checks the settings before publishing. The names and placeholders in [`Self::uses`] are checked for it.
    fn check(&self, _check: &mut Check) {}

    /// The texts, expressions, variables and names in the settings.
    fn uses(&self) -> Uses<'_> {
        Uses::default()
    }

    /// How the step differs on a line without audio. The editor shows this as a note.
    fn on_call(&self) -> Option<OnCall> {
        None
    }

    /// All that the step can say in one language on a line that carries audio, or why it does not work there.
    fn utterances(&self, _speaker: &Speaker<'_>) -> Result<Vec<Utterance>, OnCall> {
        self.on_call().map_or(Ok(Vec::new()), Err)
    }

    /// Runs the step until it takes an exit, waits or ends the run. The test chat runs unchecked settings too.
    fn enter(&self, machine: &mut Machine<'_>) -> StepResult;

    /// Handles an input that arrives while the run waits at this step.
    fn resume(&self, machine: &mut Machine<'_>, input: Input) -> StepResult {
        machine.resume_default(&input)
    }
}

macro_rules! step_kinds {
    ($($kind:ident($settings:path),)*) => {
        /// The kind and settings of a step. A variant's name in snake case is the `kind` in flow files.
        #[derive(Debug, Clone, PartialEq, serde::Serialize, serde::Deserialize, ts_rs::TS)]
        #[serde(tag = "kind", rename_all = "snake_case")]
        #[expect(missing_docs, reason = "each variant's type has them")]
        pub enum StepKind {
            $($kind($settings),)*
        }

        impl StepKind {
            pub(crate) fn behaviour(&self) -> &dyn Behaviour {
                match self {
                    $(Self::$kind(settings) => settings,)*
                }
            }
        }
    };
}

step_kinds! {
    Message(message::Message),
    Question(question::Question),
    Condition(condition::Condition),
    Split(split::Split),
    Hours(hours::Hours),
    Set(set::Set),
    LookUp(look_up::LookUp),
    Action(action::ActionStep),
    Wait(wait::Wait),
    Bot(bot::Bot),
    SubFlow(sub_flow::SubFlow),
    Return(return_to_caller::Return),
    Assign(assign::Assign),
    SendLink(send_link::SendLink),
    Callback(callback::Callback),
    Close(close::Close),
    SendTemplate(send_template::SendTemplate),
    Voicemail(voicemail::Voicemail),
    Forward(forward::Forward),
}

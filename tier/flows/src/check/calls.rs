//! Notes on steps that behave differently on a call. They are not errors, since a flow may serve all channels.

use super::uses::Uses;
use crate::Flow;
use crate::format::Step;
use serde::Serialize;

/// A step that does not work as usual on a call.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, thiserror::Error, ts_rs::TS)]
#[error("step '{step}': on a call, {on_call}")]
#[ts(rename = "FlowNote")]
#[allow(missing_docs)]
pub struct Note {
    pub step: String,
    /// The difference.
    pub on_call: OnCall,
}

/// A step's behaviour on a call. Pages translate it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, thiserror::Error, ts_rs::TS)]
#[serde(rename_all = "snake_case")]
#[ts(rename = "FlowOnCall")]
#[expect(missing_docs, reason = "each has its sentence")]
pub enum OnCall {
    #[error("it is skipped")]
    Skipped,
    #[error("it takes its exit 'error'")]
    Fails,
    #[error("it hangs up without its text")]
    HangsUp,
    #[error("keys cannot give this kind of answer, so it takes its exit 'error'")]
    NeedsWords,
    #[error("a variable in its text cannot be spoken: give the variable a default, or choose a prompt")]
    HasPlaceholder,
    #[error("a text has no audio: choose a prompt, or connect a speech server and publish again")]
    LacksAudio,
}

/// Whether a flow has a step or a case for calls.
#[must_use]
pub fn is_for_calls(flow: &Flow) -> bool {
    let needs_call = |step: &Step| Uses::of(step).needs_call;
    flow.steps.iter().any(needs_call) || flow.cases.iter().any(|case| case.facts.is_call())
}

/// Whether a flow has a step or a case for lines that carry audio.
#[must_use]
pub fn is_spoken(flow: &Flow) -> bool {
    let needs_audio = |step: &Step| Uses::of(step).needs_audio;
    flow.steps.iter().any(needs_audio) || flow.cases.iter().any(|case| case.facts.is_spoken())
}

/// The notes on a flow that serves lines without audio.
#[must_use]
pub fn notes(flow: &Flow) -> Vec<Note> {
    let note =
        |step: &Step| Some(Note { step: step.name.clone(), on_call: step.kind.behaviour().on_call()? });
    flow.steps.iter().filter_map(note).collect()
}

//! Replay: a real run's inputs, given to another flow.
//!
//! Each step gets the inputs that the step of its name got. A new step gets those of a step that the flow no longer has, if
//! they fit, so a rename changes nothing. Where none fit, the replay cannot know what would have come. A new action,
//! link or callback is taken to succeed.

use crate::Program;
use crate::facts::Figures;
use crate::run::{self, Awaited, Entry, Input, Outcome, Place, Recording, Request, Run};

/// The end of a replay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum End {
    /// The run would end with this outcome.
    Ended(Outcome),
    /// This step needs an input that the real run never had.
    Unknown(Place),
}

/// Gives a run's inputs to a program. All effects are dropped.
#[must_use]
pub fn replay(program: &Program, recording: &Recording) -> End {
    let mut run = Run::new(recording.facts.clone(), 0);
    let mut unused: Vec<&Entry> = recording.entries.iter().collect();
    loop {
        if let Some(outcome) = run.outcome() {
            return End::Ended(outcome.clone());
        }
        if !apply_recorded(program, &mut run, &mut unused) {
            let Some(input) = implied(&run, recording) else { return End::Unknown(run.place) };
            run::step(program, &mut run, input, 0).expect("the run waits for it");
        }
    }
}

/// False if no recorded input fits.
fn apply_recorded(program: &Program, run: &mut Run, unused: &mut Vec<&Entry>) -> bool {
    let place = run.place.clone();
    let is_new = !unused.iter().any(|entry| entry.place == place);
    let is_orphan = |entry: &Entry| entry.place != Place::default() && program.step(&entry.place).is_none();
    for index in 0..unused.len() {
        let entry = unused[index];
        let is_meant = entry.place == place || is_new && is_orphan(entry) && is_awaited(run, &entry.input);
        if is_meant
            && has_all_figures(run, &entry.input)
            && run::step(program, run, entry.input.clone(), 0).is_ok()
        {
            unused.remove(index);
            return true;
        }
    }
    false
}

/// Any step accepts a message, a timeout or a departure. Those of a removed step are reused only where expected.
fn is_awaited(run: &Run, input: &Input) -> bool {
    match input {
        Input::Says(_) | Input::Timeout | Input::Left => {
            matches!(run.awaited(), Some(Awaited::Customer | Awaited::Keys))
        }
        // An agent who took the call from a previous step says nothing of a callback.
        Input::Taken => run.awaited() == Some(Awaited::Agent),
        _ => true,
    }
}

fn has_all_figures(run: &Run, input: &Input) -> bool {
    match (run.request(), input) {
        (Some(Request::Figures { queues, .. }), Input::Figures(figures)) => has_queues(figures, queues),
        _ => true,
    }
}

fn has_queues(figures: &Figures, queues: &[String]) -> bool {
    queues.iter().all(|name| figures.queues.contains_key(name))
}

/// The input that needs no recording of its own.
fn implied(run: &Run, recording: &Recording) -> Option<Input> {
    if let Some(Request::Figures { queues, agent, .. }) = run.request() {
        let mut inputs = recording.entries.iter().map(|entry| &entry.input);
        let fits = |input: &&Input| matches!(input, Input::Figures(figures) if has_queues(figures, queues));
        return inputs.find(fits).filter(|_| agent.is_empty()).cloned();
    }
    match run.awaited()? {
        Awaited::Pause | Awaited::Time => Some(run.due_input()),
        Awaited::Figures => Some(Input::Figures(Figures::default())),
        Awaited::Playback => Some(Input::Played),
        Awaited::Action | Awaited::Link | Awaited::Callback | Awaited::Voicemail | Awaited::Forward => {
            Some(Input::Done(String::new()))
        }
        Awaited::Agent => Some(Input::Taken),
        _ => None,
    }
}

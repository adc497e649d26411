//! Why the language model gave no text, and how agents are told.

use ::bots::{Cause, Failure};
use messages::{Error, Wording, wording};
use web_base::Problem;

#[derive(Debug)]
pub enum ModelError {
    /// There is no model, or this use is switched off.
    SwitchedOff,
    BudgetUsedUp,
    Failed(Failure),
    Store(Error),
}

impl From<Failure> for ModelError {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

impl From<Error> for ModelError {
    fn from(error: Error) -> Self {
        Self::Store(error)
    }
}

/// A model's failure is not a server error of ours: pages must not repeat the request, and operators need no alert.
impl From<ModelError> for Problem {
    fn from(error: ModelError) -> Self {
        let wording = match error {
            ModelError::Store(error) => return error.into(),
            ModelError::SwitchedOff => {
                wording!("model_off", "this assistance is switched off here: ask an administrator")
            }
            ModelError::BudgetUsedUp => wording!(
                "model_budget",
                "the daily limit of this assistance is reached: ask an administrator to raise it"
            ),
            ModelError::Failed(failure) => explain(failure.cause),
        };
        Error::conflict(wording).into()
    }
}

fn explain(cause: Cause) -> Wording {
    match cause {
        Cause::Late => wording!("model_late", "the language model did not respond in time: try again"),
        Cause::Busy | Cause::RateLimited => {
            wording!("model_busy", "the language model is busy: try again in a moment")
        }
        Cause::TooLong | Cause::CutOff => wording!(
            "model_too_long",
            "the text is too long for the language model: shorten it, or ask an administrator to allow more tokens"
        ),
        Cause::Broken | Cause::Empty | Cause::Invented | Cause::Filtered => {
            wording!("model_unusable", "the language model's response cannot be used: try again")
        }
        _ => wording!(
            "model_failed",
            "the language model does not work: ask an administrator to test it in the settings of Knowledge"
        ),
    }
}

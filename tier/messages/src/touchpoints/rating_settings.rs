//! A touchpoint's settings for ratings.

use crate::Result;
use crate::base::limits;
use serde::{Deserialize, Serialize};

const PAUSE_DAYS_MAX: u16 = 365;
/// The most characters of the question and of the thanks. With buttons, WhatsApp takes no more than 1,024 units.
const TEXT_MAX: usize = 500;

/// The settings of a touchpoint that asks for ratings.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
pub struct Survey {
    /// Days in which a customer is not asked again; 0: after each conversation.
    pub pause_days: u16,
    /// The question; optional.
    pub question: String,
    /// The answer to a rating that comes through a provider; empty: none.
    pub thanks: String,
}

impl Default for Survey {
    fn default() -> Self {
        Self { pause_days: 7, question: String::new(), thanks: String::new() }
    }
}

impl Survey {
    pub(crate) fn check(&self) -> Result {
        limits::count("days between ratings", self.pause_days.into(), PAUSE_DAYS_MAX.into())?;
        limits::length("message", &self.question, TEXT_MAX)?;
        limits::length("message", &self.thanks, TEXT_MAX)
    }
}

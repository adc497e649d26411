//! The further numbers of a line, and the choice of the one that a call shows.

use super::Settings;
use crate::connector::phone_numbers;
use serde::{Deserialize, Serialize};
use store::{Error, Result, validation as limits};

const NUMBERS_MAX: usize = 200;

/// A number that the carrier sends to the line. One that several queues show is listed once for each.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct LineNumber {
    /// The number in E.164.
    pub number: String,
    /// What agents see when a customer has called it, such as a brand; optional.
    pub name: String,
    /// The id of the queue whose calls show it; optional.
    pub queue: String,
}

pub(super) fn checked(typed: &[LineNumber]) -> Result<Vec<LineNumber>> {
    limits::count("numbers", typed.len(), NUMBERS_MAX)?;
    let mut numbers: Vec<LineNumber> = Vec::new();
    for LineNumber { number, name, queue } in typed {
        let (number, queue) = (phone_numbers::international(number)?, limits::name("queue", queue)?);
        if !queue.is_empty() && numbers.iter().any(|other| other.queue == queue) {
            return Err(Error::invalid(wording!(
                "queue_has_number",
                "the queue of {number} has a number already: a queue can show only one",
                number
            )));
        }
        numbers.push(LineNumber { number, name: limits::name("name", name)?, queue });
    }
    Ok(numbers)
}

impl Settings {
    /// Whether a number is one that the line's calls may show.
    #[must_use]
    pub fn has_number(&self, number: &str) -> bool {
        self.number == number || self.numbers.iter().any(|own| own.number == number)
    }

    /// What agents see when a customer has called a listed number: its name, or else the number.
    #[must_use]
    pub fn label_of(&self, number: &str) -> Option<&str> {
        let mut listed = self.numbers.iter().filter(|own| own.number == number);
        let named = listed.clone().find(|own| !own.name.is_empty());
        named.map(|own| own.name.as_str()).or(listed.next().map(|own| own.number.as_str()))
    }

    /// The number that the calls of some queues show, unless they have none or several.
    #[must_use]
    pub fn caller_id(&self, queues: &[String]) -> Option<&str> {
        let listed = self.numbers.iter().filter(|own| !own.queue.is_empty() && queues.contains(&own.queue));
        let mut numbers = listed.map(|own| own.number.as_str());
        numbers.next().filter(|first| numbers.all(|other| other == *first))
    }
}

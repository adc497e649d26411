//! The marker at the start of each message, such as `[customer 17 3 over]`.

use std::fmt;

/// The rest of a message, for a usual length.
const TEXT: &str = "I have a question about my last order, and hope that you can help me.";

/// The writer of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Side {
    Customer,
    Agent,
}

/// The step that follows a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Cue {
    /// The same side writes again.
    More,
    /// The other side answers.
    Over,
    /// The turn is the conversation's last.
    Bye,
    /// The agent answers and sets the case to pending. The customer then writes again.
    Pending,
    /// The agent answers and solves the case. The customer then reopens it.
    Reopen,
}

const SIDES: [(Side, &str); 2] = [(Side::Customer, "customer"), (Side::Agent, "agent")];
const CUES: [(Cue, &str); 5] = [
    (Cue::More, "more"),
    (Cue::Over, "over"),
    (Cue::Bye, "bye"),
    (Cue::Pending, "pending"),
    (Cue::Reopen, "reopen"),
];

impl Cue {
    /// Whether the agent gives the conversation up after such an answer.
    pub(super) fn ends_conversation(self) -> bool {
        matches!(self, Self::Bye | Self::Pending | Self::Reopen)
    }
}

/// A customer's number in this generator. Each has one case.
pub(super) type Customer = u64;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Marker {
    pub(super) side: Side,
    pub(super) customer: Customer,
    /// Its place among its side's messages, from 0.
    pub(super) index: usize,
    pub(super) cue: Cue,
}

impl Marker {
    /// The first mark in a text.
    pub(super) fn find(text: &str) -> Option<Self> {
        text.split('[').skip(1).find_map(|rest| Self::read(rest.split_once(']')?.0))
    }

    fn read(inside: &str) -> Option<Self> {
        let mut words = inside.splitn(4, ' ');
        let [side, customer, index, cue] = [words.next()?, words.next()?, words.next()?, words.next()?];
        Some(Self {
            side: SIDES.iter().find(|(_, word)| *word == side)?.0,
            customer: customer.parse().ok()?,
            index: index.parse().ok()?,
            cue: CUES.iter().find(|(_, word)| *word == cue)?.0,
        })
    }

    /// The whole message.
    pub(super) fn text(self) -> String {
        format!("{self} {TEXT}")
    }
}

impl fmt::Display for Marker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (side, cue) = (SIDES[self.side as usize].1, CUES[self.cue as usize].1);
        write!(f, "[{side} {} {} {cue}]", self.customer, self.index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mark_is_found_in_its_text_and_in_no_other() {
        for (side, _) in SIDES {
            for (cue, _) in CUES {
                let mark = Marker { side, customer: 17, index: 3, cue };
                assert_eq!(Marker::find(&format!("Re: [#12] {}", mark.text())), Some(mark));
            }
        }
        for text in ["", "[", "[agent 1 2]", "[agent 1 -2 over]", "[bot 1 2 over]", "agent 1 2 over]"] {
            assert_eq!(Marker::find(text), None, "{text}");
        }
    }
}

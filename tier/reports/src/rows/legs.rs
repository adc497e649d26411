//! Reads the legs for a page of the list of contacts, each with the other legs of its conversation.

use super::customers::Customer;
use super::notes::Note;
use super::scan::ScannedFact;
use super::select_in;
use crate::facts::{Leg, TrafficOfLegs, team_of_leg};
use crate::names::Names;
use crate::selection::Selection;
use crate::{Dimension, throttle};
use messages::{Db, Result};
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

/// A leg's notes are truncated to this many characters.
const NOTES_LENGTH_MAX: usize = 2_000;

record! {
    /// The columns of a leg that only its row shows.
    pub struct Details {
        pub(super) conversation: String,
        pub(super) queue: String,
        pub(super) agent: String,
        pub(super) touchpoint: String,
        pub(super) disposition: String,
        pub(super) offered_at: Option<i64>,
        pub(super) customer_messages: Option<i64>,
    }
}

record! {
    /// Data about a leg from other tables.
    pub struct Related {
        pub(super) tags: String,
        pub(super) score: Option<i64>,
        pub(super) flow: String,
        pub(super) bot: String,
        pub(super) quality_percent: Option<i64>,
        team: String,
    }
}

const RELATED: &str =
    "(SELECT string_agg(name, ', ' ORDER BY name) FROM tagging WHERE tagging.conversation = f.conversation),
    (SELECT score FROM rating WHERE rating.conversation = f.conversation),
    (SELECT flow FROM journey WHERE journey.conversation = f.conversation),
    (SELECT bot FROM bot_talk WHERE bot_talk.conversation = f.conversation ORDER BY position DESC LIMIT 1),
    (SELECT CAST(ROUND(AVG(basis_points) / 100) AS BIGINT) FROM quality_score
        WHERE quality_score.conversation = f.conversation AND quality_score.agent = f.agent)";

/// A leg with all its columns.
#[derive(Debug, Clone, Default)]
pub(super) struct FullLeg {
    pub(super) leg: Leg,
    pub(super) details: Details,
    pub(super) related: Related,
    pub(super) earlier_messages: i64,
}

/// A row of the list of legs.
pub(super) struct LegRow {
    pub(super) own: FullLeg,
    /// All legs of its conversation, in order.
    pub(super) all: Vec<FullLeg>,
    pub(super) customer: Option<Customer>,
    pub(super) notes: String,
    pub(super) names: Arc<Names>,
}

/// Everything that is read for the rows of a page, by conversation.
pub(super) struct Sources {
    pub(super) legs: HashMap<String, Vec<FullLeg>>,
    pub(super) customers: HashMap<String, Customer>,
    pub(super) notes: HashMap<String, Vec<Note>>,
    pub(super) names: Arc<Names>,
}

/// Returns each conversation's legs in order, by conversation ID.
pub(super) async fn read(db: &Db, conversations: &[String]) -> Result<HashMap<String, Vec<FullLeg>>> {
    let sql = format!(
        "SELECT {}, {}, {RELATED}, {} FROM leg f WHERE f.conversation",
        Leg::SELECTED,
        Details::columns("f"),
        team_of_leg("f")
    );
    let mut all: Vec<(Leg, (Details, Related))> = select_in(db, &sql, conversations).await?;
    all.sort_by_key(|(leg, _)| leg.part);
    let _permit = throttle::permit().await;
    let traffic = TrafficOfLegs::read(db, conversations.iter().map(String::as_str).collect()).await?;
    let mut legs: HashMap<String, Vec<FullLeg>> = HashMap::new();
    for (mut leg, (details, related)) in all {
        let traffic = traffic.of(&details.conversation, leg.part);
        if leg.ended_at.is_none() {
            leg.business_reply_ms = traffic.business_reply_ms;
            leg.first_reply_at = traffic.first_reply_at;
        }
        let full = FullLeg { leg, details, related, earlier_messages: traffic.earlier_messages };
        legs.entry(full.details.conversation.clone()).or_default().push(full);
    }
    Ok(legs)
}

impl Sources {
    /// The legs of some facts, each once. An offer may be within the rights while its leg is not.
    pub(super) fn rows(&self, facts: &[ScannedFact], rights: &Selection) -> Vec<LegRow> {
        let mut seen = HashSet::new();
        let facts = facts.iter().filter(|found| seen.insert((&found.place.conversation, found.part)));
        let is_allowed = |row: &LegRow| {
            rights.allows(|dimension| match dimension {
                Dimension::Queue => &row.own.details.queue,
                Dimension::Team => &row.own.related.team,
                _ => &row.own.details.agent,
            })
        };
        facts.map(|found| self.row(found)).filter(is_allowed).collect()
    }

    fn row(&self, found: &ScannedFact) -> LegRow {
        let id = &found.place.conversation;
        let all = self.legs.get(id).cloned().unwrap_or_default();
        let own = all.iter().find(|whole| whole.leg.part == found.part).cloned();
        let own = own.unwrap_or_else(|| without_leg(found));
        let part_at =
            |at: i64| all.iter().rfind(|it| it.leg.waiting_at <= at).or(all.first()).map(|it| it.leg.part);
        let notes = self.notes.get(id).into_iter().flatten();
        let notes = notes.filter(|note| part_at(note.written_at).is_none_or(|part| part == own.leg.part));
        let notes = notes.map(|note| note.text.as_str()).collect::<Vec<_>>().join("\n");
        let (customer, names) = (self.customers.get(id).cloned(), Arc::clone(&self.names));
        LegRow { own, all, customer, notes: format!("{notes:.NOTES_LENGTH_MAX$}"), names }
    }
}

/// The row of a conversation that has reached no queue, such as one that a bot solved.
fn without_leg(found: &ScannedFact) -> FullLeg {
    let key = |dimension| found.key(dimension).to_owned();
    let (channel, outcome) = (key(Dimension::Channel), key(Dimension::Outcome));
    let (conversation, touchpoint) = (found.place.conversation.clone(), key(Dimension::Touchpoint));
    FullLeg {
        leg: Leg { waiting_at: found.place.at, channel, outcome, ..Leg::default() },
        details: Details { conversation, touchpoint, ..Details::default() },
        related: Related { flow: key(Dimension::Flow), bot: key(Dimension::Bot), ..Related::default() },
        earlier_messages: 0,
    }
}

impl LegRow {
    pub(super) fn is_leg(&self) -> bool {
        self.own.leg.part > 0
    }

    fn last_leg(&self) -> Option<&Leg> {
        self.all.last().map(|whole| &whole.leg)
    }

    /// After erasure, the start and the end are derived from the last leg.
    pub(super) fn conversation_started_at(&self) -> Option<i64> {
        let of_facts = || Some(self.last_leg()?.ended_at? - self.last_leg()?.resolution_ms?);
        self.customer.as_ref().map(|customer| customer.conversation.started_at).or_else(of_facts)
    }

    pub(super) fn conversation_ended_at(&self) -> Option<i64> {
        let of_facts = || self.last_leg().and_then(|leg| leg.resolution_ms.and(leg.ended_at));
        self.customer.as_ref().and_then(|customer| customer.conversation.ended_at).or_else(of_facts)
    }

    pub(super) fn conversation_duration_ms(&self) -> Option<i64> {
        Some((self.conversation_ended_at()? - self.conversation_started_at()?).max(0))
    }

    pub(super) fn conversation_handling_ms(&self) -> Option<i64> {
        self.all.iter().filter_map(|whole| whole.leg.handling_ms()).reduce(|sum, next| sum + next)
    }

    /// The names of the queues of some of the conversation's legs, each once.
    pub(super) fn queues_of(&self, counts: fn(&Leg) -> bool) -> String {
        let mut seen = HashSet::new();
        let queues = self.all.iter().filter(|whole| counts(&whole.leg)).map(|whole| &whole.details.queue);
        let queues = queues.filter(|queue| !queue.is_empty() && seen.insert(*queue));
        queues.map(|queue| self.names.of(queue)).collect::<Vec<_>>().join(", ")
    }
}

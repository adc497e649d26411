//! Sends the records of a large set, many in a request, and notes what is stored.

use crate::Result;
use crate::records::Thing;
use crate::report::Outcome;
use crate::run::Run;
use crate::state::Position;
use hyper::Method;
use node::failure::{Failure, Kind};
use serde::{Deserialize, Serialize};

pub(super) const RECORDS_MAX: usize = 100;

#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
enum Records<'a, T> {
    Companies(&'a [T]),
    Contacts(&'a [T]),
    Cases(&'a [T]),
}

#[derive(Serialize)]
struct Preview<'a, T> {
    cases: &'a [T],
    dry_run: bool,
}

#[derive(Clone, Copy)]
pub(super) enum Operation {
    Companies,
    Contacts,
    Cases,
    /// Only asks which cases and messages are new.
    PreviewCases,
}

#[derive(Deserialize)]
struct Results {
    data: Vec<Imported>,
}

#[derive(Deserialize)]
pub(super) struct Imported {
    pub(super) outcome: Outcome,
    pub(super) warnings: Vec<String>,
    pub(super) new_message_ids: Vec<String>,
}

/// Returns a result for each record. If the server refuses the whole request, each record gets a request of its own.
pub(super) async fn send<T: Serialize>(
    run: &Run<'_>,
    operation: Operation,
    records: &[T],
) -> Result<Vec<Imported>> {
    if records.is_empty() {
        return Ok(Vec::new());
    }
    let api = &run.workspace.api;
    let answer = match operation {
        Operation::Companies => {
            api.offer(Method::POST, "/imports/companies", &Records::Companies(records)).await
        }
        Operation::Contacts => {
            api.offer(Method::POST, "/imports/contacts", &Records::Contacts(records)).await
        }
        Operation::Cases => api.offer(Method::POST, "/imports/cases", &Records::Cases(records)).await,
        Operation::PreviewCases => {
            api.offer(Method::POST, "/imports/cases", &Preview { cases: records, dry_run: true }).await
        }
    };
    match answer? {
        Ok(Results { data }) if data.len() == records.len() => Ok(data),
        Ok(_) => Err(Failure::new(Kind::Other, "the installation's answer lacks some records")),
        Err(refusal) if records.len() == 1 => Ok(vec![Imported {
            outcome: Outcome::LeftOut,
            warnings: vec![refusal],
            new_message_ids: Vec::new(),
        }]),
        Err(_) => {
            let mut results = Vec::new();
            for record in records.chunks(1) {
                results.extend(Box::pin(send(run, operation, record)).await?);
            }
            Ok(results)
        }
    }
}

impl Run<'_> {
    pub(crate) fn position(&self, thing: Thing) -> Position {
        self.state.borrow().positions.get(&thing).cloned().unwrap_or_default()
    }

    /// Moves past a page that is stored.
    pub(super) fn advance(
        &self,
        thing: Thing,
        cursor: Option<String>,
        records: usize,
        is_last: bool,
    ) -> Result {
        let former = self.position(thing);
        let position = Position {
            cursor: cursor.or(former.cursor),
            count: former.count + if former.has_caught_up { 0 } else { records as u64 },
            has_caught_up: former.has_caught_up || is_last,
        };
        self.state.borrow_mut().positions.insert(thing, position);
        self.save()
    }

    /// Counts the server's result for a record, and notes its warnings.
    pub(super) fn record(
        &self,
        thing: Thing,
        id: &str,
        name: &str,
        Imported { outcome, warnings, .. }: &Imported,
    ) -> Result {
        self.count(thing, *outcome);
        if *outcome == Outcome::Kept && warnings.is_empty() {
            self.remark(thing, id, name, "it was changed or erased here, and that stays")?;
        }
        if *outcome == Outcome::Kept && thing == Thing::Case {
            println!("{}", node::terminal::line(&format!("Ticket {id}: {}.", warnings.join("; "))));
        }
        let start = if *outcome == Outcome::LeftOut { "left out: " } else { "" };
        warnings.iter().try_for_each(|warning| self.remark(thing, id, name, &format!("{start}{warning}")))
    }
}

//! Pages of lists. A cursor holds the position of a page's last row, so rows that come or go shift nothing.

use super::call::Call;
use super::values::Optional;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use messages::base::limits::PAGE;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use web_base::{Problem, Result};

const DEFAULT_LIMIT: usize = 50;

/// Declares the query of a list: its filters, `limit` and `cursor`.
macro_rules! list_query {
    ($visibility:vis struct $name:ident { $($filters:tt)* }) => {
        #[derive(Default, serde::Deserialize, schemars::JsonSchema)]
        #[serde(default, deny_unknown_fields)]
        $visibility struct $name {
            $($filters)*
            /// The most rows of the page; by default 50.
            pub(crate) limit: $crate::values::Optional<$crate::paging::Limit>,
            /// `next_cursor` of the previous page. Send the same filters with it.
            pub(crate) cursor: $crate::values::Optional<String>,
        }
    };
}

pub(super) use list_query;

list_query! {
    pub(crate) struct Unfiltered {}
}

#[derive(Deserialize)]
#[serde(try_from = "u64")]
pub(crate) struct Limit(pub(super) usize);

impl TryFrom<u64> for Limit {
    type Error = String;

    fn try_from(limit: u64) -> std::result::Result<Self, String> {
        let limit = usize::try_from(limit).ok().filter(|limit| (1..=PAGE).contains(limit));
        limit.map(Self).ok_or_else(|| format!("a page has from 1 to {PAGE} rows"))
    }
}

impl JsonSchema for Limit {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        "Limit".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "integer", "minimum": 1, "maximum": PAGE })
    }
}

/// A page of a list.
#[derive(Serialize, JsonSchema)]
#[schemars(rename = "{T}Page")]
pub(crate) struct Page<T> {
    data: Vec<T>,
    /// The `cursor` of the next page; `null` on the last one.
    next_cursor: Option<String>,
}

/// The page that a request asks for.
pub(crate) struct Paging<Position> {
    /// A cursor is valid only for the operation that gave it.
    operation: &'static str,
    pub(super) limit: usize,
    pub(super) after: Option<Position>,
}

impl<Position: Serialize + DeserializeOwned> Paging<Position> {
    pub(super) fn of(call: &Call, limit: Optional<Limit>, cursor: Optional<String>) -> Result<Self> {
        let operation = call.operation;
        let after = cursor.0.map(|cursor| Self::decode(operation, &cursor).ok_or_else(unknown_cursor));
        Ok(Self { operation, limit: limit.or(Limit(DEFAULT_LIMIT)).0, after: after.transpose()? })
    }

    fn decode(operation: &str, cursor: &str) -> Option<Position> {
        let json = BASE64_URL_SAFE_NO_PAD.decode(cursor).ok()?;
        let (given_by, position): (String, Position) = serde_json::from_slice(&json).ok()?;
        (given_by == operation).then_some(position)
    }

    /// Shortens rows to a page, and returns the position of its last one if further rows follow. `has_more` says
    /// that the list goes on beyond the given rows.
    pub(super) fn cut<Row>(
        &self,
        rows: &mut Vec<Row>,
        has_more: bool,
        position: impl Fn(&Row) -> Position,
    ) -> Option<Position> {
        let has_more = has_more || rows.len() > self.limit;
        rows.truncate(self.limit);
        rows.last().filter(|_| has_more).map(position)
    }

    pub(super) fn page<T>(&self, data: impl IntoIterator<Item = T>, next: Option<Position>) -> Page<T> {
        Page { data: data.into_iter().collect(), next_cursor: next.map(|position| self.cursor(position)) }
    }

    pub(super) fn cursor(&self, position: Position) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(serde_json::json!([self.operation, position]).to_string())
    }
}

impl Paging<String> {
    /// The page of a list that is in memory as a whole, ordered by its ids.
    pub(super) fn page_of_all<T>(
        &self,
        all: impl IntoIterator<Item = T>,
        id: impl Fn(&T) -> String,
    ) -> Page<T> {
        let is_ahead = |row: &T| self.after.as_ref().is_none_or(|after| id(row) > *after);
        let mut rows: Vec<T> = all.into_iter().filter(is_ahead).collect();
        rows.sort_by_cached_key(&id);
        let next = self.cut(&mut rows, false, &id);
        self.page(rows, next)
    }
}

fn unknown_cursor() -> Problem {
    Problem::invalid("cursor: this is no cursor of this list: send the previous page's next_cursor unchanged")
}

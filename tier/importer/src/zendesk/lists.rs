//! Paging. The address of a next page is never followed: only its query or its cursor is used.

use super::client::Client;
use crate::Result;
use crate::api_client::encoded;
use crate::source::{Page, ReadError};
use node::failure::{Failure, Kind};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// The most pages of a list that is held whole. The longest has a record for each agent in each group.
const PAGES_MAX: usize = 10_000;

/// The cursor of a page.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Meta {
    has_more: bool,
    after_cursor: Option<String>,
}

/// The path of a list's first page.
fn first_page(path: &str) -> String {
    format!("{path}{}page%5Bsize%5D=100", if path.contains('?') { '&' } else { '?' })
}

/// The path of the page after one. Some lists have no cursors, and name a `next_page` instead.
fn next_page(path: &str, meta: Option<Meta>, address: Option<&str>) -> Option<String> {
    if let Some(Meta { has_more, after_cursor }) = meta {
        let cursor = after_cursor.filter(|_| has_more)?;
        return Some(format!("{}&page%5Bafter%5D={}", first_page(path), encoded(&cursor)));
    }
    let (_, query) = address?.split_once('?')?;
    Some(format!("{}?{query}", path.split('?').next()?))
}

impl Client {
    /// The records under a key, from all pages. The import cannot go on without them.
    pub(super) async fn list<T: DeserializeOwned>(&self, path: &str, key: &str) -> Result<Vec<T>> {
        Ok(all_pages(path, key, async |page| Ok(self.get(page).await?)).await?)
    }

    /// The same for a list that belongs to one record, which may fail alone.
    pub(super) async fn list_of_one<T: DeserializeOwned>(
        &self,
        path: &str,
        key: &str,
    ) -> Result<Vec<T>, ReadError> {
        all_pages(path, key, async |page| self.get_one(page).await).await
    }
}

async fn all_pages<T: DeserializeOwned>(
    path: &str,
    key: &str,
    get: impl AsyncFn(&str) -> Result<Map<String, Value>, ReadError>,
) -> Result<Vec<T>, ReadError> {
    let unreadable = |error| ReadError::Passing(format!("Zendesk's {key} cannot be read: {error}"));
    let (mut records, mut page_path) = (Vec::new(), first_page(path));
    for _ in 0..PAGES_MAX {
        let mut page = get(&page_path).await?;
        let mut take = |name: &str| page.remove(name).unwrap_or_default();
        records.extend(serde_json::from_value::<Vec<T>>(take(key)).map_err(unreadable)?);
        let meta = serde_json::from_value(take("meta")).map_err(unreadable)?;
        match next_page(path, meta, take("next_page").as_str()) {
            Some(next) => page_path = next,
            None => return Ok(records),
        }
    }
    Err(ReadError::Passing(format!("Zendesk's list of {key} has more than {PAGES_MAX} pages")))
}

/// The query for an export by cursor.
pub(super) fn export_query(cursor: Option<&str>) -> String {
    cursor.map_or_else(|| "start_time=0".to_owned(), |cursor| format!("cursor={}", encoded(cursor)))
}

/// A page of an export, still without records. One that does not move on would be read for ever.
pub(super) fn export_page<T>(former: Option<&str>, cursor: Option<String>, is_last: bool) -> Result<Page<T>> {
    if !is_last && (cursor.is_none() || cursor.as_deref() == former) {
        return Err(Failure::new(
            Kind::Other,
            "Zendesk's export has more records, but gives no place to go on from",
        ));
    }
    Ok(Page { records: Vec::new(), left_out: Vec::new(), cursor, is_last })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_next_page_stays_at_its_path() {
        let next = next_page("groups?a=1", None, Some("https://other.example/steal?a=1&page=2"));
        assert_eq!(next.as_deref(), Some("groups?a=1&page=2"));
        let last = Meta { has_more: false, after_cursor: Some("x".to_owned()) };
        assert_eq!(next_page("groups", Some(last), None), None);
    }
}

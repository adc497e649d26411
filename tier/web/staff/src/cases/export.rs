//! A list of cases as CSV, newest first.

use super::lists::visibility;
use crate::download_text::{contact_name, time, with_head};
use axum::body::Body;
use futures::{StreamExt, stream};
use messages::Store;
use messages::accounts::cluster_config;
use messages::base::limits::PAGE;
use messages::cases::lists::{self, CaseFilter, CaseRow, Visibility};
use messages::customers::custom_fields::{self, Entity, Field};
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use web_base::{Caller, Result};
use web_services::imports::export::csv;

/// The typed fields follow these.
const COLUMNS: [&str; 16] = [
    "number",
    "subject",
    "state",
    "priority",
    "contact",
    "company",
    "channel",
    "queue",
    "owner",
    "tags",
    "created_utc",
    "state_since_utc",
    "due_utc",
    "customer_wrote_utc",
    "replied_utc",
    "external_id",
];

/// The cases that match a filter, within the area in which the caller may export.
pub(crate) async fn body(caller: &Caller, filter: CaseFilter) -> Result<Body> {
    caller.require(Right::ExportConversations)?;
    let (store, area) = (caller.store().clone(), caller.area(Right::ExportConversations));
    let user = visibility(caller).await?;
    let fields = custom_fields::of(&store, &user.account, Entity::Case).await?;
    let head =
        csv([COLUMNS.into_iter().map(str::to_owned).chain(fields.iter().map(|field| field.name.clone()))]);
    let export = Export { store, user, area, filter, fields };
    // A filter that is refused must be so before the download starts.
    let first = export.page(None).await?;
    let rest = stream::try_unfold((export, first.next), |(export, below)| async move {
        if below.is_none() {
            return Ok(None);
        }
        let Page { lines, next } = export.page(below).await?;
        Ok(Some((lines, (export, next))))
    });
    Ok(with_head("", stream::iter([Ok(head), Ok(first.lines)]).chain(rest).boxed()))
}

struct Export {
    store: Store,
    user: Visibility,
    area: Area,
    filter: CaseFilter,
    fields: Vec<Field>,
}

struct Page {
    lines: Vec<u8>,
    /// The number below which the next page starts.
    next: Option<i64>,
}

impl Export {
    async fn page(&self, below: Option<i64>) -> Result<Page> {
        let mut cases = lists::by_number(&self.store, &self.user, &self.filter, below, PAGE).await?;
        let next = cases.get(PAGE - 1).map(|last| last.number);
        cases.retain(|case| self.area.has_work(&case.queue, &case.owner));
        let mut lines = Vec::new();
        for row in lists::describe(&self.store, cases).await? {
            let queue = cluster_config::name(&self.store, &row.case.queue).await?;
            lines.push(self.cells(row, queue));
        }
        Ok(Page { lines: csv(lines.into_iter().map(Vec::into_iter)), next })
    }

    fn cells(
        &self,
        CaseRow { case, subject, fields, owner_name, company_name, latest, .. }: CaseRow,
        queue: String,
    ) -> Vec<String> {
        let optional_time = |at: Option<i64>| at.map(time).unwrap_or_default();
        let own: [String; COLUMNS.len()] = [
            case.number.to_string(),
            subject,
            case.state.word().to_owned(),
            case.priority.to_string(),
            contact_name(&latest),
            company_name,
            case.channel.word().to_owned(),
            queue,
            owner_name,
            latest.tags.join(", "),
            time(case.created_at),
            time(case.state_since),
            optional_time(case.due_at),
            optional_time(latest.conversation.customer_wrote_at),
            optional_time(latest.conversation.replied_at),
            case.external_id,
        ];
        own.into_iter()
            .chain(self.fields.iter().map(|field| fields.get(&field.name).cloned().unwrap_or_default()))
            .collect()
    }
}

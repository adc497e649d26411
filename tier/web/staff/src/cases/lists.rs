//! Lists of cases, saved views with their counts, and the backlog.

use crate::done;
use messages::base::limits;
use messages::cases::lists::backlog::{self, QueueBacklog};
use messages::cases::lists::views::{self, CaseView, Editor, VIEWS_MAX};
use messages::cases::lists::{self, CaseFilter, CaseOrder, CasePage, CaseRow, Visibility};
use messages::cases::locking;
use messages::lists::list_search::case_number;
use messages::organisation::area::Area;
use messages::organisation::rights::Right;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

/// A user's own views, the shared ones, and those that the page always has.
const COUNTED_MAX: usize = 3 * VIEWS_MAX;

requests! {
    pub struct CaseListRequest {
        pub(super) filter: CaseFilter,
        pub(super) order: CaseOrder,
        /// `next` of the previous page.
        pub(super) offset: usize,
    }

    pub struct CountRequest {
        filters: Vec<CaseFilter>,
    }

    pub(crate) struct SaveView {
        view: CaseView,
    }
}

answers! {
    pub(crate) struct Backlog {
        queues: Vec<QueueBacklog>,
        /// Those of the queues that no enabled agent has.
        unstaffed: Vec<String>,
    }
}

pub async fn visibility(caller: &Caller) -> Result<Visibility> {
    Ok(Visibility {
        account: caller.user.account.clone(),
        domain: caller.domain.id.clone(),
        supervised: caller.area(Right::ViewConversations),
        own_queues: caller.queues().await?,
        agent: caller.agent().to_owned(),
        has_history: caller.domain.settings.own_history,
        has_queue_history: caller.domain.settings.cases.queue_reads_solved,
        user: caller.user.id.clone(),
        subjects_only: !caller.has(Right::ViewConversations) && !caller.domain.settings.preview,
        searches_transcripts: caller.area(Right::ReadTranscripts).is_whole,
    })
}

/// Whether a case's number leads the caller to its row. Numbers can be guessed, so for others the case does not exist.
pub(super) async fn is_found_by_number(caller: &Caller, queues: &[String], row: &CaseRow) -> Result<bool> {
    Ok(caller.knows_case(&row.case, queues) || caller.serves(&row.latest.labels.root).await?)
}

/// Leaves in a row what the caller may know. Without access, that is whose case it is and how it stands.
pub(super) fn withhold(caller: &Caller, queues: &[String], row: &mut CaseRow) {
    if caller.may_read_case(&row.case, queues) {
        return;
    }
    row.latest.preview.clear();
    row.fields.clear();
    // The inbox shows the subjects of a queue's conversations too.
    if row.case.state.is_finished() || !row.case.is_in(queues) {
        row.subject.clear();
        row.latest.subject.clear();
        row.latest.tags.clear();
        row.latest.number.clear();
        row.latest.conversation.disposition.clear();
    }
}

/// A case's number finds it whatever the other conditions are.
pub(crate) async fn list(caller: &Caller, request: CaseListRequest) -> Result<CasePage> {
    let CaseListRequest { filter, order, offset } = request;
    let (store, user) = (caller.store(), visibility(caller).await?);
    if !filter.contact.is_empty() {
        return timeline(caller, user, filter, offset).await;
    }
    let mut page = lists::page(store, &user, &filter, order, offset).await?;
    if let Some(number) = case_number(&filter.search).filter(|_| offset == 0) {
        let numbered = locking::meant_by(store, &user.account, &user.domain, number).await?;
        for found in lists::describe(store, numbered).await?.into_iter().rev() {
            if is_found_by_number(caller, &user.own_queues, &found).await? {
                page.rows.retain(|row| row.case.id != found.case.id);
                page.rows.insert(0, found);
            }
        }
    }
    page.rows.iter_mut().for_each(|row| withhold(caller, &user.own_queues, row));
    Ok(page)
}

/// A contact's cases. An agent who is serving the contact also learns of the unsolved ones in other queues.
async fn timeline(
    caller: &Caller,
    mut user: Visibility,
    mut filter: CaseFilter,
    offset: usize,
) -> Result<CasePage> {
    filter.contact = caller.contact(&filter.contact).await?.id;
    let reach = caller.reach(&filter.contact).await?;
    if reach.holds() && !user.supervised.is_whole {
        // Otherwise a search would tell which words the withheld cases have.
        filter.search.clear();
        user.supervised = Area::whole();
    }
    let mut page = lists::page(caller.store(), &user, &filter, CaseOrder::Newest, offset).await?;
    page.rows.retain_mut(|row| {
        let is_finished = row.case.state.is_finished();
        if is_finished && caller.reads_past(&reach, &user.own_queues, &row.latest.conversation) {
            return true;
        }
        withhold(caller, &user.own_queues, row);
        !is_finished || caller.may_read_case(&row.case, &user.own_queues)
    });
    Ok(page)
}

/// The number of cases that each filter finds.
pub(crate) async fn count(caller: &Caller, CountRequest { filters }: CountRequest) -> Result<Vec<i64>> {
    limits::count("views", filters.len(), COUNTED_MAX)?;
    Ok(lists::counts(caller.store(), &visibility(caller).await?, &filters).await?)
}

fn editor(caller: &Caller) -> Editor<'_> {
    Editor { domain: &caller.domain.id, user: &caller.user.id, may_share: caller.has(Right::Share) }
}

pub(crate) async fn views(caller: &Caller, _: Nothing) -> Result<Vec<CaseView>> {
    Ok(views::list(caller.store(), &caller.domain.id, &caller.user.id).await?)
}

pub(crate) async fn save_view(caller: &Caller, SaveView { view }: SaveView) -> Result<Id> {
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(views::list(&tx, &caller.domain.id, &caller.user.id)
                .await?
                .into_iter()
                .find(|stored| stored.id == view.id))
        })
        .await?;
    let id = views::save(&tx, editor(caller), view).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn delete_view(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    views::delete(&tx, editor(caller), &id).await?;
    done(tx).await
}

pub(crate) async fn backlog(caller: &Caller, _: Nothing) -> Result<Backlog> {
    let mut queues = backlog::by_queue(caller.store(), &caller.domain.id).await?;
    let area = caller.area(Right::ViewLive);
    queues.retain(|row| area.has_queue(&row.queue));
    let staffed = backlog::staffed_queues(caller.store(), &caller.domain.id).await?;
    let unstaffed = queues
        .iter()
        .map(|row| row.queue.clone())
        .filter(|queue| !queue.is_empty() && !staffed.contains(queue));
    Ok(Backlog { unstaffed: unstaffed.collect(), queues })
}

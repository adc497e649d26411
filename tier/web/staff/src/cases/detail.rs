//! One case with its conversations and related cases, and the messages of those conversations.

use super::lists::{is_found_by_number, withhold};
use messages::base::limits::PAGE;
use messages::cases::lists::{self, CaseRow};
use messages::cases::row::Case;
use messages::cases::{links, locking, relations};
use messages::content::message::{self, Message};
use messages::conversations::conversation::Stage;
use messages::conversations::threads::{self, Details};
use messages::lists::conversation_lists::{self, Summary};
use messages::staff::users;
use messages::{CaseId, ConversationId};
use web_base::Caller;
use web_base::api::{answers, requests};
use web_base::audit;
use web_base::{Problem, Result};

requests! {
    /// By its id, or else by its number.
    pub struct CaseRequest {
        id: CaseId,
        number: i64,
    }

    pub struct MessagesRequest {
        conversation: ConversationId,
        /// The number of the last message that the page has.
        after: i64,
    }
}

answers! {
    pub struct CaseDetail {
        #[serde(flatten)]
        row: CaseRow,
        may_change: bool,
        is_followed: bool,
        /// The names of its followers.
        followers: Vec<String>,
        /// Those that the user may read, oldest first.
        pub conversations: Vec<Summary>,
        /// The number of the others.
        withheld: usize,
        linked: Vec<CaseRow>,
        /// The numbers of the cases that were merged into it.
        merged: Vec<i64>,
    }

    pub(crate) struct MessagePage {
        details: Details,
        messages: Vec<Message>,
        has_more: bool,
    }
}

impl CaseRequest {
    pub fn by_id(id: &str) -> Self {
        Self { id: id.to_owned().into(), number: 0 }
    }
}

/// A merged case leads to the one that has its conversations.
pub async fn find(caller: &Caller, CaseRequest { id, number }: CaseRequest) -> Result<Case> {
    let number = if id.is_empty() { number } else { super::find(caller, &id).await?.number };
    let case = locking::numbered(caller.store(), &caller.user.account, number).await?;
    case.filter(|case| case.domain == caller.domain.id).ok_or_else(|| Problem::unknown("case"))
}

pub async fn get(caller: &Caller, request: CaseRequest) -> Result<CaseDetail> {
    let (store, case, queues) = (caller.store(), find(caller, request).await?, caller.queues().await?);
    let ids: Vec<ConversationId> =
        locking::conversations(store, &case.id).await?.into_iter().map(|one| one.id).collect();
    let mut conversations = Vec::new();
    for summary in conversation_lists::summaries(store, &ids).await? {
        match caller.check_readable(summary).await {
            Ok(summary) => conversations.push(summary),
            Err(problem) if problem.is_transient() => return Err(problem),
            Err(_) => {}
        }
    }
    conversations.sort_by_key(|summary| ids.iter().position(|id| *id == summary.conversation.id));

    let mut row = lists::describe(store, vec![case]).await?.pop().ok_or_else(|| Problem::unknown("case"))?;
    if conversations.is_empty() && !is_found_by_number(caller, &queues, &row).await? {
        return Err(Problem::unknown("case"));
    }

    let case = &row.case;
    let mut linked = links::linked(store, &case.id).await?;
    linked.retain(|other| super::may_relate(caller, &queues, case, other));
    let mut linked = lists::describe(store, linked).await?;
    linked.iter_mut().for_each(|row| withhold(caller, &queues, row));
    let merged = relations::merged_into(store, &case.id).await?.iter().map(|merged| merged.number).collect();
    let may_change = caller.may_change_case(case, &queues);
    let is_followed = case.followers.contains(&caller.user.id);
    let followers = match &case.followers[..] {
        [] => Vec::new(),
        ids => users::names(store, &Vec::from_iter(ids)).await?.into_values().collect(),
    };
    let withheld = ids.len().saturating_sub(conversations.len());
    if withheld > 0 {
        withhold(caller, &queues, &mut row);
    }
    Ok(CaseDetail { row, may_change, is_followed, followers, conversations, withheld, linked, merged })
}

/// A page of a conversation's messages, for the earlier parts of a case's thread.
pub(crate) async fn messages(
    caller: &Caller,
    MessagesRequest { conversation, after }: MessagesRequest,
) -> Result<MessagePage> {
    let (store, summary) = (caller.store(), caller.readable(&conversation).await?);
    // Reading an unsolved case is daily work, and reading a finished one is a look into the past.
    let is_past = summary.conversation.stage == Stage::Ended
        && summary.case.is_none_or(|case| case.state.is_finished());
    if is_past {
        audit::note_reading(caller, "conversations/read", &conversation).await?;
    }
    let thread = threads::get(store, &summary.conversation.thread).await?;
    let messages = message::after(store, &thread, caller.view_of(&summary.conversation), after).await?;
    Ok(MessagePage { details: summary.details, has_more: messages.len() == PAGE, messages })
}

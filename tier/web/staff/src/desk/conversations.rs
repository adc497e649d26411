//! The endpoints that list conversations and write in them.

use super::provider_templates;
use channels::templates::FilledTemplate;
use messages::base::refusals;
use messages::content::{redaction, translations};
use messages::conversations::after_reply::{self, AfterReply};
use messages::conversations::conversation::{self, Conversation, Origin};
use messages::conversations::{agent_actions, mentions, threads};
use messages::delivery::email_replies::{self, EmailReply};
use messages::lists::conversation_lists::{self, Filter, Page, Scope, Summary};
use messages::organisation::rights::Right;
use messages::touchpoints::touchpoint_configs;
use messages::touchpoints::touchpoint_configs::TouchpointConfig;
use messages::{ConversationId, transact, wording};
use web_base::Caller;
use web_base::api::{InlineFile, Sent, Written, answers, requests};
use web_base::{Problem, Result};

/// A longer history is not counted to its end.
const TOTAL_MAX: i64 = 100_000;

requests! {
    pub struct ListRequest {
        pub filter: Filter,
    }

    pub struct StaffMessage {
        conversation: ConversationId,
        id: String,
        text: String,
        file: Option<InlineFile>,
        uploads: Vec<String>,
        /// Whether it is for staff alone.
        note: bool,
        /// The users that a note names.
        mentions: Vec<String>,
        /// For an e-mail touchpoint. Without it, the message is a plain reply to the customer.
        letter: Option<EmailReply>,
        /// In place of a text, for a touchpoint with approved templates.
        template: Option<FilledTemplate>,
        /// What the agent wrote, if the reply is its translation. Only staff see it.
        before_translation: Option<String>,
        /// For a note that began as a model's summary: the number that came with that summary.
        summarised_change: Option<i64>,
        /// For a reply. If that is refused, the reply is not sent either.
        afterwards: Option<AfterReply>,
    }
}

answers! {
    pub(crate) struct HistoryTotal {
        count: i64,
        /// Whether counting has stopped there.
        has_more: bool,
    }

    pub struct Inbox {
        #[serde(flatten)]
        page: Page,
        count: i64,
        /// The agent's own conversations that match the filter.
        mine: Vec<ConversationId>,
        /// The agent's queues.
        queues: Vec<String>,
    }
}

/// Hides the text of a conversation that the caller does not own, where the preview is disabled.
pub(crate) fn hide_preview(caller: &Caller, summary: &mut Summary) {
    if !caller.domain.settings.preview {
        summary.preview.clear();
    }
}

/// The conversations in the cluster's inboxes, for programs. The pages list cases instead.
pub(crate) async fn inbox(caller: &Caller, ListRequest { filter }: ListRequest) -> Result<Inbox> {
    let queues = caller.queues().await?;
    let unowned = Filter { subjects_only: !caller.domain.settings.preview, ..filter.clone() };
    let scope = Scope::Inbox(&caller.domain.id, &queues);
    let mut page = conversation_lists::page(&caller.lists(), scope, &unowned).await?;
    page.rows.iter_mut().for_each(|row| hide_preview(caller, row));
    let count = match unowned.after.is_none() && page.next.is_none() {
        true => page.rows.len() as i64,
        false => conversation_lists::count(&caller.lists(), scope, &unowned).await?,
    };
    let mine = conversation_lists::ids_of_work(caller.store(), caller.agent(), &filter).await?;
    Ok(Inbox { page, count, mine, queues })
}

/// The ids of the agent's own conversations that match a filter.
pub(crate) async fn mine(
    caller: &Caller,
    ListRequest { filter }: ListRequest,
) -> Result<Vec<ConversationId>> {
    Ok(conversation_lists::ids_of_work(caller.store(), caller.agent(), &filter).await?)
}

pub(crate) async fn history(caller: &Caller, request: ListRequest) -> Result<Page> {
    let filter = Filter { newest_first: true, ..caller.confine(request.filter) };
    Ok(conversation_lists::page(&caller.lists(), Scope::Ended(&caller.domain.id), &filter).await?)
}

/// A filter within the conversations that the caller's agent has handled.
fn own(caller: &Caller, filter: Filter) -> Result<Filter> {
    if !caller.domain.settings.own_history {
        return Err(Problem::forbidden(wording!(
            "no_own_history",
            "agents have no history in this workspace: ask a supervisor"
        )));
    }
    Ok(Filter { agent: caller.require_agent()?.to_owned(), searches_transcripts: true, ..filter })
}

pub(crate) async fn own_history(caller: &Caller, request: ListRequest) -> Result<Page> {
    let filter = Filter { newest_first: true, ..own(caller, request.filter)? };
    Ok(conversation_lists::page(&caller.lists(), Scope::Ended(&caller.domain.id), &filter).await?)
}

/// The length of the caller's history. It has its own endpoint, because counting may take longer than reading a page.
pub(crate) async fn total(caller: &Caller, ListRequest { filter }: ListRequest) -> Result<HistoryTotal> {
    let filter =
        if caller.has(Right::ViewConversations) { caller.confine(filter) } else { own(caller, filter)? };
    let count =
        conversation_lists::count_up_to(&caller.lists(), Scope::Ended(&caller.domain.id), &filter, TOTAL_MAX)
            .await?;
    Ok(HistoryTotal { count: count.unwrap_or(TOTAL_MAX), has_more: count.is_none() })
}

pub(crate) async fn find(caller: &Caller, id: &ConversationId) -> Result<Conversation> {
    let conversation = conversation::get(caller.store(), id).await?;
    if conversation.domain == caller.domain.id {
        Ok(conversation)
    } else {
        Err(Problem::unknown("conversation"))
    }
}

/// The last owner may finish a note after the wrap-up's time has run out.
async fn check_may_note(caller: &Caller, conversation: &Conversation) -> Result {
    if caller.supervises(conversation) || caller.is(&conversation.agent) {
        return Ok(());
    }
    if mentions::names(caller.store(), conversation, &caller.user.id).await?
        || caller.may_act_through_case(conversation).await?
    {
        return Ok(());
    }
    Err(caller.not_owner(conversation).await?)
}

/// The touchpoint whose rules hold for the caller's files in a conversation; without one, the defaults.
pub(crate) async fn config_for_files(caller: &Caller, id: &ConversationId) -> Result<TouchpointConfig> {
    let conversation = find(caller, id).await?;
    check_may_note(caller, &conversation).await?;
    let mut touchpoint_config =
        touchpoint_configs::get(caller.store(), &conversation.touchpoint).await?.unwrap_or_default();
    touchpoint_config.touchpoint = conversation.touchpoint;
    Ok(touchpoint_config)
}

pub async fn send(caller: &Caller, message: StaffMessage) -> Result<Sent> {
    let StaffMessage {
        conversation: id,
        id: own_id,
        text,
        file,
        uploads,
        note: is_note,
        mentions: named,
        letter,
        template,
        before_translation,
        summarised_change,
        afterwards,
    } = message;
    let template = template.filter(|_| !is_note);
    // A reply's transaction checks its owner again.
    let cached =
        if is_note { None } else { conversation::find(&caller.store().with_cached_rows(), &id).await? };
    let conversation = match cached.filter(|conversation| conversation.domain == caller.domain.id) {
        Some(conversation) => conversation,
        None => find(caller, &id).await?,
    };
    let id = &id;
    if is_note {
        check_may_note(caller, &conversation).await?;
        super::mentions::check(caller, &named).await?;
    }
    let connector = touchpoint_configs::connector(caller.store(), &conversation.touchpoint).await?;
    let is_letter = !is_note
        && conversation.origin != Origin::External
        && connector.is_some_and(|connector| connector.capabilities.has_letters);
    let stores_parts = is_letter || template.is_some() || file.is_some() || !uploads.is_empty();
    let touchpoint_config =
        if stores_parts { config_for_files(caller, id).await? } else { TouchpointConfig::default() };
    let text = match &letter {
        Some(letter) if is_letter => letter.text(text)?,
        _ => text,
    };
    let written = Written { id: own_id, text, file, uploads };
    let mut draft = match template {
        Some(template) => provider_templates::draft(caller, &touchpoint_config, template, written).await?,
        None => written.draft(caller.store(), &touchpoint_config).await?,
    };
    draft = draft.with_author_id(&caller.user.id);
    if is_letter {
        let thread = threads::get(caller.store(), &conversation.thread).await?;
        if let Some(other) =
            letter.as_ref().map(|letter| &letter.about_conversation).filter(|other| !other.is_empty())
        {
            caller.readable(other).await?;
        }
        draft =
            email_replies::address(caller.store(), &touchpoint_config, &thread, &conversation, letter, draft)
                .await?;
    }
    if is_note && summarised_change.is_some() {
        draft = draft.into_summary();
    }
    let number = transact!(caller.store(), |tx| {
        if !is_note {
            let number = match &afterwards {
                Some(afterwards) => {
                    let author = (caller.agent(), caller.case_actor());
                    after_reply::answer_then(tx, id, author, draft.clone(), afterwards, &caller.tier.url)
                        .await?
                }
                None => agent_actions::answer(tx, id, caller.agent(), draft.clone()).await?,
            };
            if let Some(original) = &before_translation {
                translations::keep_original(tx, id, number, original).await?;
            }
            return messages::Result::Ok(number);
        }
        if let Some(change) = summarised_change {
            redaction::check_none_since(tx, id, change).await?;
        }
        let number = agent_actions::note(tx, id, &caller.user.name, draft.clone()).await?;
        for user in &named {
            mentions::add(tx, &conversation, number, user).await?;
        }
        Ok(number)
    });
    match number.await {
        Err(messages::Error::Refused { reason: "NOT_OWNER", .. }) if !caller.knows_owner(&conversation) => {
            Err(refusals::not_owner(String::new()).into())
        }
        number => Ok(Sent { number: number? }),
    }
}

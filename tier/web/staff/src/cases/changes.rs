//! The endpoints that change a case, relate it to another, or write to a third party about it.

use super::changeable;
use crate::desk::conversations;
use crate::done;
use messages::accounts::audit::changes::Target;
use messages::base::limits;
use messages::cases::actions::{self, Update};
use messages::cases::row::{Case, Removal};
use messages::cases::side_conversations::{self, Question};
use messages::cases::{links, notices, relations};
use messages::imports::cases::{self as imports, ImportedCase};
use messages::imports::{Imported, Outcome};
use messages::organisation::rights::Right;
use messages::touchpoints::touchpoint_configs::{self, TouchpointConfig};
use messages::{CaseId, ConversationId, transact, wording};
use serde_json::json;
use web_base::Caller;
use web_base::api::{Id, Nothing, Written, answers, requests};
use web_base::{Problem, Result};

/// The cases of one request to import.
const IMPORTED_MAX: usize = 100;

requests! {
    pub struct UpdateCase {
        pub id: CaseId,
        pub update: Update,
    }

    pub(crate) struct FollowCase {
        id: CaseId,
        is_following: bool,
    }

    pub struct MergeCases {
        pub id: CaseId,
        pub into: CaseId,
    }

    pub struct SplitCase {
        /// The first conversation of the new case.
        conversation: ConversationId,
    }

    pub struct LinkCases {
        id: CaseId,
        other: CaseId,
        is_linked: bool,
    }

    pub(crate) struct AskThirdParty {
        id: CaseId,
        /// The side conversation that it continues; optional.
        conversation: ConversationId,
        /// The mailbox that sends it.
        touchpoint: String,
        to: Vec<String>,
        subject: String,
        text: String,
        /// Uploaded for the case's latest conversation, if that is at the same mailbox.
        uploads: Vec<String>,
        /// The page repeats it on retries.
        message_id: String,
    }

    pub struct ImportCases {
        /// The mailbox through which their customers are answered.
        touchpoint: String,
        cases: Vec<ImportedCase>,
    }
}

answers! {
    /// What an import has stored.
    pub(crate) struct ImportedCaseResult {
        id: CaseId,
        number: i64,
        is_new: bool,
        added_messages: usize,
        /// What was left out or changed on the way.
        warnings: Vec<String>,
    }

    /// What has become of one of the cases to import.
    pub(crate) struct CaseImportOutcome {
        external_id: String,
        /// Absent if it was refused.
        stored: Option<ImportedCaseResult>,
        /// The reason for the refusal.
        problem: String,
    }
}

pub async fn update(caller: &Caller, UpdateCase { id, update }: UpdateCase) -> Result<Nothing> {
    let case = changeable(caller, &id).await?;
    check_update(caller, &case, &update)?;
    transact!(caller.store(), |tx| actions::update(tx, &id, &update, caller.case_actor()).await).await?;
    // The subject and the fields may have a customer's data.
    let old =
        json!({ "state": case.state, "owner": case.owner, "queue": case.queue, "priority": case.priority });
    let new = json!({
        "state": update.state.unwrap_or(case.state),
        "owner": update.owner.as_ref().unwrap_or(&case.owner),
        "queue": update.queue.as_ref().unwrap_or(&case.queue),
        "priority": update.priority.map_or(json!(case.priority), |priority| json!(priority)),
    });
    caller.note_change(Target { kind: "case", id: &id, name: &format!("#{}", case.number) }, &old, &new);
    Ok(Nothing {})
}

/// Only a supervisor deletes a case, or restores a deleted one.
pub(super) fn check_update(caller: &Caller, case: &Case, update: &Update) -> Result {
    let is_about_deletion =
        update.removal.is_some_and(|removal| [removal, case.removal].contains(&Removal::Deleted));
    if is_about_deletion && !caller.area(Right::ManageConversations).has_work(&case.queue, &case.owner) {
        return Err(Problem::forbidden(wording!(
            "case_deletion_forbidden",
            "only supervisors delete and restore cases: ask one"
        )));
    }
    Ok(())
}

pub(crate) async fn follow(caller: &Caller, FollowCase { id, is_following }: FollowCase) -> Result<Nothing> {
    if is_following {
        super::readable(caller, &id).await?;
    } else {
        super::find(caller, &id).await?;
    }
    transact!(caller.store(), |tx| notices::follow(tx, &id, &caller.user.id, is_following).await).await?;
    Ok(Nothing {})
}

pub async fn merge(caller: &Caller, MergeCases { id, into }: MergeCases) -> Result<Nothing> {
    changeable(caller, &id).await?;
    // A merge lets the user read the other case, so it needs the right to change that or to read it already.
    if let Err(refusal) = changeable(caller, &into).await {
        let target = super::find(caller, &into).await?;
        if !target.state.is_finished() || caller.readable(&target.conversation).await.is_err() {
            return Err(refusal);
        }
    }
    let mut tx = caller.store().begin().await?;
    relations::merge(&mut tx, &id, &into, &caller.user.name).await?;
    done(tx).await
}

pub(crate) async fn split(caller: &Caller, SplitCase { conversation }: SplitCase) -> Result<Id<CaseId>> {
    changeable(caller, &conversations::find(caller, &conversation).await?.case_id).await?;
    let mut tx = caller.store().begin().await?;
    let id = relations::split(&mut tx, &conversation, &caller.user.name).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn link(caller: &Caller, LinkCases { id, other, is_linked }: LinkCases) -> Result<Nothing> {
    let (case, other_case) = (changeable(caller, &id).await?, super::find(caller, &other).await?);
    if !super::may_relate(caller, &caller.queues().await?, &case, &other_case) {
        return Err(Problem::unknown("case"));
    }
    let mut tx = caller.store().begin().await?;
    links::link(&mut tx, &id, &other, is_linked).await?;
    done(tx).await
}

pub async fn mailbox(caller: &Caller, touchpoint: &str) -> Result<TouchpointConfig> {
    caller.check_id(touchpoint)?;
    let config = touchpoint_configs::get(caller.store(), touchpoint).await?;
    let mailbox =
        config.filter(|config| config.capabilities().is_ok_and(|capabilities| capabilities.has_letters));
    mailbox.ok_or_else(|| {
        Problem::wrong(wording!("needs_mailbox", "this needs a mailbox: choose one, or connect one first"))
    })
}

/// Returns the side conversation.
pub(crate) async fn ask(caller: &Caller, request: AskThirdParty) -> Result<Id<ConversationId>> {
    let AskThirdParty { id, conversation, touchpoint, to, subject, text, uploads, message_id } = request;
    changeable(caller, &id).await?;
    let mailbox = mailbox(caller, &touchpoint).await?;
    let draft = Written { id: message_id, text, file: None, uploads }.draft(caller.store(), &mailbox).await?;
    let question = Question { case: id, conversation, to, subject, draft, by: caller.user.name.clone() };
    let mut tx = caller.store().begin().await?;
    let id = side_conversations::ask(&mut tx, &mailbox, question).await?;
    tx.commit().await?;
    Ok(Id { id })
}

impl From<Imported> for ImportedCaseResult {
    fn from(Imported { id, number, outcome, warnings, new_message_ids, .. }: Imported) -> Self {
        let warnings = warnings.iter().map(ToString::to_string).collect();
        let is_new = outcome == Outcome::Created;
        Self { id: id.into(), number, is_new, added_messages: new_message_ids.len(), warnings }
    }
}

/// Each case is stored or refused by itself, so a request can be repeated after any failure.
pub(crate) async fn import(
    caller: &Caller,
    ImportCases { touchpoint, cases }: ImportCases,
) -> Result<Vec<CaseImportOutcome>> {
    limits::count("cases", cases.len(), IMPORTED_MAX)?;
    let mailbox = mailbox(caller, &touchpoint).await?;
    let mut outcomes = Vec::new();
    for case in cases {
        let (stored, problem) =
            match imports::import(caller.store(), &mailbox, &case).await.map_err(Problem::from) {
                Ok(imported) => (Some(imported.into()), String::new()),
                Err(problem) if problem.is_transient() => return Err(problem),
                Err(problem) => (None, problem.to_string()),
            };
        outcomes.push(CaseImportOutcome { external_id: case.external_id, stored, problem });
    }
    Ok(outcomes)
}

//! Sends each user the notices about cases that have been collected, in one e-mail.

use messages::accounts::domains;
use messages::cases::lists;
use messages::cases::locking;
use messages::cases::notices::{self, Batch, Notice, NoticeKind};
use messages::cases::row::Removal;
use messages::staff::{people, users};
use outside::Retry;
use std::sync::Arc;
use texts::{Language, text};
use web_base::{Problem, Result, Tier};

/// An e-mail names this many cases, and counts the others.
const LISTED_MAX: usize = 30;

/// A failure for one user does not stop the others. Their notices are due again later.
pub(super) async fn send_due(tier: Arc<Tier>) -> Result {
    let mut outcome = Ok(());
    if !tier.due.has(|due| due.has_notices) {
        return outcome;
    }
    for user in notices::due_users(&tier.store).await? {
        let batch = notices::claim(&tier.store, &user).await?;
        match send(&tier, &user, &batch).await {
            Ok(()) => notices::finish(&tier.store, &batch).await?,
            Err(problem) => outcome = Err(problem),
        }
    }
    outcome
}

async fn send(tier: &Tier, id: &str, batch: &Batch) -> Result {
    let user = users::find_enabled(&tier.store, id).await?.filter(|_| !batch.notices.is_empty());
    let Some((mailer, user)) = tier.config.smtp.as_ref().zip(user) else { return Ok(()) };
    let language = people::profile(&tier.store, id).await?.language().unwrap_or_default();
    let mut entries = Vec::new();
    for notice in batch.notices.iter().take(LISTED_MAX) {
        entries.extend(describe(tier, notice, language).await?);
    }
    let unlisted = batch.notices.len().saturating_sub(LISTED_MAX);
    let count = (entries.len() + unlisted).to_string();
    let subject = match &entries[..] {
        [] => return Ok(()),
        [only] => only.heading.clone(),
        _ => text!("case_notice.several").fill(language, &[("count", &count)]),
    };
    let mut parts = Vec::from_iter(entries.iter().map(|entry| format!("{}\n{}", entry.heading, entry.link)));
    if unlisted > 0 {
        parts.push(text!("case_notice.more").fill(language, &[("count", &unlisted.to_string())]));
    }
    parts.push(
        text!("case_notice.reason").fill(language, &[("link", &format!("{}/cases?notices", tier.url))]),
    );
    match mailer.send(&user.email, &subject, &parts.join("\n\n")).await {
        Ok(()) => Ok(()),
        Err(fault) if fault.cause.retry() == Retry::Never => {
            tracing::warn!(
                user = id,
                cause = fault.cause.word(),
                "the mail server has refused a user's notices"
            );
            Ok(())
        }
        Err(fault) => Err(Problem::unavailable(format!(
            "the mail server has not taken a notice: {}",
            fault.cause.word()
        ))),
    }
}

struct Entry {
    heading: String,
    link: String,
}

/// `None` for a case that has been removed meanwhile.
async fn describe(tier: &Tier, notice: &Notice, language: Language) -> Result<Option<Entry>> {
    let case = locking::find(&tier.store, &notice.case).await?;
    let Some(case) = case.filter(|case| case.removal == Removal::None) else { return Ok(None) };
    let sentence = match notice.kind {
        NoticeKind::Assignment => text!("case_notice.assignment"),
        NoticeKind::Mention => text!("case_notice.mention"),
        NoticeKind::Deadline => text!("case_notice.deadline"),
        NoticeKind::Followed => text!("case_notice.followed"),
    };
    let mut heading = sentence.fill(language, &[("number", &case.number.to_string())]);
    let link = format!("{}/cases/{}?domain={}", tier.url, case.number, case.domain);
    if domains::get(&tier.store, &case.domain).await?.settings.cases.notices_have_subjects {
        let row = lists::describe(&tier.store, vec![case]).await?.pop();
        heading.extend(row.filter(|row| !row.subject.is_empty()).map(|row| format!(": {}", row.subject)));
    }
    Ok(Some(Entry { heading, link }))
}

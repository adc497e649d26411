//! The jobs that e-mail unread replies to a chat's visitor.

use super::retry;
use channels::chat::Settings;
use messages::accounts::cluster_config;
use messages::base::jobs;
use messages::content::message::Message;
use messages::conversations::threads::{self, Details};
use messages::delivery::outbox::{Job, Task, Unread};
use messages::delivery::unread_reminders;
use messages::touchpoints::touchpoint_configs;
use messages::{DAY_MS, ThreadId};
use outside::Retry;
use texts::{Language, text};
use web_base::{Result, Tier};

const RETRY_FOR_MS: i64 = DAY_MS;
const PAUSE_MAX_MS: i64 = 300_000;
/// A longer URL is left out of the e-mail.
const LINK_MAX: usize = 200;

/// Sends one e-mail for the replies that are unread. An instance that dies meanwhile sends none, rather than two.
pub(crate) async fn send(tier: &Tier, job: &mut Job, Unread { first, last }: Unread) -> Result {
    let store = &tier.store;
    let id = ThreadId::from(job.place.thread.clone());
    let touchpoint_config = touchpoint_configs::get(store, &job.place.destination).await?;
    let Some((mailer, touchpoint_config)) = tier.config.smtp.as_ref().zip(touchpoint_config) else {
        return retry::never(store, job).await;
    };
    let last = match last {
        Some(last) => last,
        None => {
            let tx = store.begin().await?;
            let Some(last) = unread_reminders::claim(&tx, &touchpoint_config, &id, first).await? else {
                // Roll back, so that an e-mail which is not sent does not count against a limit.
                drop(tx);
                return retry::never(store, job).await;
            };
            tx.commit().await?;
            job.task = Task::Mail(Unread { first, last: Some(last) });
            last
        }
    };
    let thread = threads::get(store, &id).await?;
    let replies = unread_reminders::answers(store, &thread, first, last).await?;
    let Some(address) = unread_reminders::address(store, &thread).await?.filter(|_| !replies.is_empty())
    else {
        return retry::never(store, job).await;
    };
    let (settings, details): (Settings, Details) =
        (touchpoint_config.settings.own()?, thread.details(store)?);
    let sender = match settings.widget.get("title").filter(|title| !title.is_empty()) {
        Some(title) => title.clone(),
        None => cluster_config::name(store, &touchpoint_config.touchpoint).await?,
    };
    let language = Language::from_widget_code(&details.language).unwrap_or_default();
    let subject = text!("unread_email.subject").in_language(language);
    let text = body(language, &replies, own_page(&settings.sites, &details.page));
    let outcome = mailer.send_as(&sender, &address, subject, &text).await;

    let mut tx = store.begin().await?;
    match outcome {
        Ok(()) => {
            unread_reminders::note_mailed(&mut tx, &job.place.subject.clone().into(), &address).await?;
            jobs::finish(&tx, job).await?;
        }
        // The visitor gave a wrong address, which an administrator cannot fix.
        Err(fault) if fault.cause.retry() == Retry::Never => jobs::finish(&tx, job).await.map(drop)?,
        Err(fault) if tx.now() - job.created_at < RETRY_FOR_MS => {
            retry::later(&tx, job, &fault, retry::pause_after(&fault, job, PAUSE_MAX_MS)).await?;
        }
        Err(fault) => jobs::failures::give_up(&tx, job, &fault.job_error()).await.map(drop)?,
    }
    Ok(tx.commit().await?)
}

fn body(language: Language, replies: &[Message], page: Option<&str>) -> String {
    let quote = |reply: &Message| format!("{}:\n{}\n\n", reply.body.name, reply.body.preview_text());
    let quoted: String = replies.iter().map(quote).collect();
    let link = page.map(|page| format!("\n{page}")).unwrap_or_default();
    let how_to_reply = text!("unread_email.how_to_reply").in_language(language);
    let reason = text!("unread_email.reason").in_language(language);
    format!("{quoted}{how_to_reply}{link}\n\n{reason}\n")
}

/// The visitor's page, if it is on one of the chat's sites. The URL comes from the visitor, so it is not trusted.
fn own_page<'a>(sites: &[String], page: &'a str) -> Option<&'a str> {
    let rest = page.strip_prefix("https://").or_else(|| page.strip_prefix("http://"))?;
    let is_plain = rest.chars().all(|c| c.is_ascii_alphanumeric() || "/.:-_~%".contains(c));
    let host = rest.split('/').next()?;
    let is_on = |site: &String| match site.strip_prefix('*') {
        Some(parent) => parent.starts_with('.') && host.ends_with(parent),
        None => host == site || host.strip_prefix("www.") == Some(site),
    };
    (is_plain && page.len() <= LINK_MAX && sites.iter().any(is_on)).then_some(page)
}

#[cfg(test)]
mod tests {
    use super::own_page;

    #[test]
    fn an_email_links_only_to_the_chats_own_sites() {
        let sites = ["shop.test".to_owned(), "*.help.test".to_owned()];
        for (page, is_linked) in [
            ("https://shop.test/bikes/7", true),
            ("http://www.shop.test", true),
            ("https://es.help.test/", true),
            ("https://other.test/shop.test", false),
            ("https://shop.test@other.test/", false),
            ("https://myhelp.test/", false),
            ("https://shop.test/ and more words", false),
            ("", false),
        ] {
            assert_eq!(own_page(&sites, page).is_some(), is_linked, "{page}");
        }
    }
}

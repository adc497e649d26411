//! The jobs that mail unread answers to a chat's visitor.

use super::retry;
use crate::{Result, Tier};
use channels::Retry;
use channels::chat::Settings;
use messages::accounts::cluster_config;
use messages::base::jobs;
use messages::content::message::Message;
use messages::conversations::threads::{self, Details};
use messages::delivery::outbox::{Job, Task, Unread};
use messages::delivery::unread_reminders;
use messages::touchpoints::touchpoint_configs;
use messages::{DAY_MS, ThreadId};

const RETRY_FOR_MS: i64 = DAY_MS;
const PAUSE_MAX_MS: i64 = 300_000;
/// Characters of the page's address.
const LINK_MAX: usize = 200;

/// The mail's own sentences in a language of the widget.
struct Words {
    language: &'static str,
    subject: &'static str,
    go_on: &'static str,
    why: &'static str,
}

/// All but the first two are machine-translated.
const WORDS: [Words; 6] = [
    Words {
        language: "en",
        subject: "You have an answer in the chat",
        go_on: "To reply, open the chat on our site. Replies to this mail are not read.",
        why: "This address was given for the chat. If that was not you, ignore this mail.",
    },
    Words {
        language: "es",
        subject: "Tienes una respuesta en el chat",
        go_on: "Para responder, abre el chat en nuestro sitio. Nadie lee las respuestas a este correo.",
        why: "Esta dirección se indicó para el chat. Si no fuiste tú, ignora este correo.",
    },
    Words {
        language: "fr",
        subject: "Vous avez une réponse dans le chat",
        go_on: "Pour répondre, ouvrez le chat sur notre site. Les réponses à cet e-mail ne sont pas lues.",
        why: "Cette adresse a été indiquée pour le chat. Si ce n’était pas vous, ignorez cet e-mail.",
    },
    Words {
        language: "de",
        subject: "Sie haben eine Antwort im Chat",
        go_on: "Öffnen Sie zum Antworten den Chat auf unserer Website. Antworten auf diese E-Mail werden nicht gelesen.",
        why: "Diese Adresse wurde für den Chat angegeben. Wenn Sie das nicht waren, ignorieren Sie diese E-Mail.",
    },
    Words {
        language: "it",
        subject: "Hai una risposta nella chat",
        go_on: "Per rispondere, apri la chat sul nostro sito. Le risposte a questa e-mail non vengono lette.",
        why: "Questo indirizzo è stato indicato per la chat. Se non sei stato tu, ignora questa e-mail.",
    },
    Words {
        language: "pt",
        subject: "Tem uma resposta no chat",
        go_on: "Para responder, abra o chat no nosso site. As respostas a este e-mail não são lidas.",
        why: "Este endereço foi indicado para o chat. Se não foi você, ignore este e-mail.",
    },
];

/// Sends one mail for the answers that are unread. An instance that dies meanwhile sends none, rather than two.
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
                // Without a commit, so that a mail which does not leave counts against no limit.
                drop(tx);
                return retry::never(store, job).await;
            };
            tx.commit().await?;
            job.task = Task::Mail(Unread { first, last: Some(last) });
            last
        }
    };
    let thread = threads::get(store, &id).await?;
    let answers = unread_reminders::answers(store, &thread, first, last).await?;
    let Some(address) = unread_reminders::address(store, &thread).await?.filter(|_| !answers.is_empty())
    else {
        return retry::never(store, job).await;
    };
    let (settings, details): (Settings, Details) =
        (touchpoint_config.settings.own()?, thread.details(store)?);
    let sender = match settings.widget.get("title").filter(|title| !title.is_empty()) {
        Some(title) => title.clone(),
        None => cluster_config::name(store, &touchpoint_config.touchpoint).await?,
    };
    let words = WORDS.iter().find(|words| words.language == details.language).unwrap_or(&WORDS[0]);
    let text = text(words, &answers, own_page(&settings.sites, &details.page));
    let outcome = mailer.send_as(&sender, &address, words.subject, &text).await;

    let mut tx = store.begin().await?;
    match outcome {
        Ok(()) => {
            unread_reminders::note_mailed(&mut tx, &job.place.subject.clone().into(), &address).await?;
            jobs::finish(&tx, job).await?;
        }
        // A wrong address is the visitor's, and nothing that an administrator can mend.
        Err(fault) if fault.cause.retry() == Retry::Never => jobs::finish(&tx, job).await.map(drop)?,
        Err(fault) if tx.now() - job.created_at < RETRY_FOR_MS => {
            retry::later(&tx, job, &fault, retry::pause_after(&fault, job, PAUSE_MAX_MS)).await?;
        }
        Err(fault) => jobs::failures::give_up(&tx, job, &fault.job_error()).await.map(drop)?,
    }
    Ok(tx.commit().await?)
}

fn text(words: &Words, answers: &[Message], page: Option<&str>) -> String {
    let quoted = |answer: &Message| format!("{}:\n{}\n\n", answer.body.name, answer.body.gist());
    let quoted: String = answers.iter().map(quoted).collect();
    let link = page.map(|page| format!("\n{page}")).unwrap_or_default();
    format!("{quoted}{}{link}\n\n{}\n", words.go_on, words.why)
}

/// The visitor's page, if it is on one of the chat's sites. The visitor has named it, so it could be any.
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

//! Resolves a queue's name to its id.

use super::client::Client;
use super::list;
use node::failure::{Failure, Kind};
use node::terminal;

/// Most domains that are searched for a name: each costs a call.
const DOMAINS_MAX: usize = 1_000;
/// Most candidates that a message lists.
const LISTED_MAX: usize = 20;

/// A queue whose name matches, in any case.
struct Candidate {
    id: String,
    name: String,
    domain: String,
}

/// Whether a text is a name. One that starts like an id of any kind is never looked up.
pub(super) fn is_name(text: &str) -> bool {
    let is_id = text.split_once('_').is_some_and(|(kind, rest)| {
        matches!(kind, "acct" | "dom" | "queue" | "agent" | "touch" | "conv" | "offer")
            && rest.starts_with(|first: char| first.is_ascii_digit())
    });
    !is_id && !text.is_empty()
}

/// Replaces a name by the id of the cluster's only queue of that name.
pub(super) async fn resolve(client: &Client, queue: &mut String) -> Result<(), Failure> {
    if !is_name(queue) {
        return Ok(());
    }
    let use_id = "give the queue's id, as queue_1_1: a name is looked up in every domain";
    let domains = list::fetch_domains(client, "", DOMAINS_MAX + 1).await?;
    if domains.len() > DOMAINS_MAX {
        let message = format!("the cluster has more than {DOMAINS_MAX} domains");
        return Err(Failure::new(Kind::Config, message).remedy(use_id));
    }
    let mut found = Vec::new();
    for domain in domains {
        // A domain that cannot be read may have a queue of this name too.
        found.extend(candidates(client, &domain.id, queue).await.map_err(|failure| failure.remedy(use_id))?);
    }
    *queue = choose(queue, None, found)?;
    Ok(())
}

/// Replaces each name by the id of the domain's only queue of that name.
pub(super) async fn resolve_in(
    client: &Client,
    domain: &str,
    queues: impl IntoIterator<Item = &mut String>,
) -> Result<(), Failure> {
    for queue in queues {
        if is_name(queue) {
            *queue = choose(queue, Some(domain), candidates(client, domain, queue).await?)?;
        }
    }
    Ok(())
}

async fn candidates(client: &Client, domain: &str, name: &str) -> Result<Vec<Candidate>, Failure> {
    let wanted = name.to_lowercase();
    let queues = list::fetch_queues(client, domain, usize::MAX).await?.into_iter();
    let all = queues.filter_map(|queue| {
        Some(Candidate { id: queue.id, name: queue.settings?.name, domain: domain.to_owned() })
    });
    Ok(all.filter(|one| one.name.to_lowercase() == wanted).collect())
}

/// The id of the only candidate. The exact spelling goes before other cases.
fn choose(name: &str, domain: Option<&str>, mut found: Vec<Candidate>) -> Result<String, Failure> {
    if found.iter().any(|one| one.name == name) {
        found.retain(|one| one.name == name);
    }
    let name = terminal::line(name);
    match found.as_slice() {
        [only] => Ok(only.id.clone()),
        [] => {
            let (scope, domain) = (domain.unwrap_or("the cluster"), domain.unwrap_or("DOMAIN"));
            Err(Failure::new(
                Kind::Config,
                format!("'{name}' is not an id, and {scope} has no queue of this name"),
            )
            .remedy(format!(
                "ids look like queue_1_1; `centralita ctl list queues --domain {domain}` lists queues"
            )))
        }
        several => {
            let mut listed: Vec<String> =
                several.iter().take(LISTED_MAX).map(|one| format!("{} in {}", one.id, one.domain)).collect();
            if several.len() > LISTED_MAX {
                listed.push(format!("and {} more", several.len() - LISTED_MAX));
            }
            Err(Failure::new(Kind::Config, format!("{} queues are named '{name}'", several.len()))
                .remedy(format!("give the id of one: {}", listed.join(", "))))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_not_names() {
        for (text, name) in [
            ("Sales", true),
            ("queue_vip", true),
            ("tier_2", true),
            ("queue_1_1", false),
            ("dom_1", false),
            ("", false),
        ] {
            assert_eq!(is_name(text), name, "{text}");
        }
    }

    #[test]
    fn only_a_unique_name_is_chosen() {
        for (names, expected) in [
            (&["Sales"][..], Ok("queue_1_1")),
            (&["SALES"], Ok("queue_1_1")),
            (&["sales", "Sales"], Ok("queue_1_2")),
            (&["sales", "SALES"], Err("queue_1_1 in dom_1, queue_1_2 in dom_1")),
            (&["Sales"; 23], Err("queue_1_20 in dom_1, and 3 more")),
            (&[], Err("list queues --domain dom_1")),
        ] {
            let found = names.iter().zip(1..).map(|(name, number)| Candidate {
                id: format!("queue_1_{number}"),
                name: (*name).to_owned(),
                domain: "dom_1".to_owned(),
            });
            let chosen = choose("Sales", Some("dom_1"), found.collect());
            match expected {
                Ok(id) => assert_eq!(chosen, Ok(id.to_owned())),
                Err(part) => {
                    assert!(chosen.expect_err(part).remedy.expect("a remedy").contains(part), "{part}")
                }
            }
        }
    }
}

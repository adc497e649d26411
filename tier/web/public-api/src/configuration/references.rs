//! Puts names in place of an item's ids and back, and checks what it refers to.

use super::item::{Item, Review};
use super::names::{Names, PICTURE_ID};
use messages::customers::companies;
use web_base::{Caller, Problem, Result};
use web_catalogue::{Kind, References};

/// Companies are customers' data and not configuration. They may be too many for [`Names`], so each is looked up.
async fn company_id(caller: &Caller, name: &str) -> Result<std::result::Result<String, String>> {
    let id = companies::named(caller.store(), &caller.user.account, name).await?;
    Ok(id.ok_or_else(|| format!("there is no company '{name:.80}': create it under Contacts")))
}

/// Gives a stored item the form of its file.
pub(super) async fn put_names<T: Item>(caller: &Caller, item: &mut T, names: &Names) -> Result {
    let (mut of_companies, mut ids) = (Vec::new(), Vec::new());
    for (kind, id, _) in item.references().ids {
        if kind == Kind::Company {
            ids.push(id.clone());
            of_companies.push(id);
        } else if let Some(name) = names.name(kind, T::TOUCHPOINTS, id) {
            id.clone_from(name);
        }
    }
    let company_names = companies::names(caller.store(), &ids).await?;
    for id in of_companies {
        *id = company_names.get(id).unwrap_or(id).clone();
    }
    Ok(())
}

/// Gives a file of an earlier release, which has the ids of pictures, the form of an export.
pub(super) fn name_pictures<T: Item>(item: &mut T, names: &Names) {
    for (kind, id, _) in item.references().ids {
        if let Some(name) = names.index.name(kind, id).filter(|_| kind == Kind::Picture) {
            id.clone_from(name);
        }
    }
}

/// An item with ids in place of its names, except for those of companies.
pub(super) fn with_known_ids<T: Item>(mut item: T, names: &Names) -> Result<T> {
    for (kind, name, _) in item.references().ids {
        if kind != Kind::Company {
            *name = names.id(kind, T::TOUCHPOINTS, name).map_err(Problem::invalid)?;
        }
    }
    Ok(item)
}

pub(super) async fn with_ids<T: Item>(caller: &Caller, item: T, names: &Names) -> Result<T> {
    let mut item = with_known_ids(item, names)?;
    for (kind, name, _) in item.references().ids {
        if kind == Kind::Company {
            *name = company_id(caller, name).await?.map_err(Problem::invalid)?;
        }
    }
    Ok(item)
}

/// The names that a workspace has, and those that it would have after an apply.
#[derive(Clone, Copy)]
pub(super) struct Stages<'a> {
    pub(super) present: &'a Names,
    pub(super) planned: &'a Names,
}

/// Adds the references that would lead nowhere to a review. True if one of those that block it leads somewhere now.
pub(super) async fn check<T: Item>(
    caller: &Caller,
    mut item: T,
    Stages { present, planned }: Stages<'_>,
    review: &mut Review,
) -> Result<bool> {
    let has_own_problems = !review.problems.is_empty();
    let References { ids, others } = item.references();
    let mut loses_reference = false;
    for (kind, name, _) in ids {
        if kind == Kind::Company {
            review.problems.extend(company_id(caller, name).await?.err());
        } else if kind == Kind::Picture && name.starts_with(PICTURE_ID) {
            // A touchpoint works without its logo, and a flow is not published without its pictures.
            let findings = if T::IS_PROGRAM { &mut review.problems } else { &mut review.notes };
            findings.push(format!(
                "there is no picture '{name:.80}': export the files again, with their pictures"
            ));
        } else if let Err(problem) = planned.id(kind, T::TOUCHPOINTS, name) {
            loses_reference |= present.id(kind, T::TOUCHPOINTS, name).is_ok();
            review.problems.push(problem);
        }
    }
    for reference in others.iter().filter(|reference| planned.index.lacks(reference)) {
        let message = format!("there is no {} '{:.80}'", reference.kind.noun(), reference.own_name());
        if T::NEEDS_ALL_NAMES {
            loses_reference |= present.index.has(reference);
            review.problems.push(message);
        } else if !has_own_problems {
            review.missing.push(message);
        }
    }
    Ok(loses_reference)
}

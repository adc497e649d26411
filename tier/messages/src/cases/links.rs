//! Links between cases that are related but separate.

use crate::base::limits;
use crate::cases::row::{Case, Removal};
use crate::cases::{changes, history, locking};
use crate::conversations::conversation;
use crate::{CaseId, ConversationId, Db, Error, Result, Tx, Write};

const LINKS_MAX: usize = 50;

/// Locks two different cases of one domain.
pub(super) async fn lock_two(tx: &Tx, one: &CaseId, other: &CaseId) -> Result<(Case, Case)> {
    if one == other {
        return Err(Error::invalid(wording!("same_case", "this is the same case: choose another")));
    }
    let (one, other) = locking::lock_pair(tx, one, other).await?;
    if one.domain == other.domain { Ok((one, other)) } else { Err(Error::Unknown("case")) }
}

/// Links a new case to the closed one of the conversation that it follows in its thread, if there is one.
pub(crate) async fn link_follow_up(tx: &mut Tx, case: &Case, follows: &ConversationId) -> Result {
    let Some(former) = conversation::find(tx, follows).await? else { return Ok(()) };
    let former = locking::find(tx, &former.case_id).await?;
    let Some(former) =
        former.filter(|former| former.domain == case.domain && former.removal == Removal::None)
    else {
        return Ok(());
    };
    if linked(tx, &former.id).await?.len() < LINKS_MAX {
        link(tx, &case.id, &former.id, true).await?;
    }
    history::add(tx, case, "case_follow_up", "", &former.number.to_string()).await
}

/// Links two related cases, or removes their link.
pub async fn link(tx: &mut Tx, one: &CaseId, other: &CaseId, is_linked: bool) -> Result {
    let (mut first, mut second) = lock_two(tx, one, other).await?;
    for (case, other) in [(&mut first, other), (&mut second, one)] {
        let row = values![case_id = case.id, other];
        let write = if is_linked {
            Write::insert("case_link", row).on_conflict_ignore()
        } else {
            Write::delete("case_link", row)
        };
        write.run(tx).await?;
        let links = linked(tx, &case.id).await?.len();
        limits::count("linked cases", links, LINKS_MAX)?;
        case.has_links = links > 0;
        changes::refresh(tx, case).await?;
    }
    Ok(())
}

/// The cases that one is linked to, by number.
pub async fn linked(db: &Db, id: &CaseId) -> Result<Vec<Case>> {
    let ids: Vec<CaseId> = db.all("SELECT other FROM case_link WHERE case_id = $1", args![id]).await?;
    let mut cases = locking::several(db, &ids).await?;
    cases.sort_by_key(|case| case.number);
    Ok(cases)
}

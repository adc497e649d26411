//! Saved views: a filter, an order and columns under a name, for one user or for all.

use super::filter::{CaseFilter, CaseOrder};
use crate::base::limits;
use crate::base::name_comparison::require_unique;
use crate::sql::Json;
use crate::{Db, Error, Result, Tx, Write, new_id};
use serde::{Deserialize, Serialize};

/// The most views of one user, and the most shared ones. Each is counted while the list of cases is open.
pub const VIEWS_MAX: usize = 20;
const COLUMNS_MAX: usize = 20;

/// A saved view.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, ts_rs::TS)]
#[serde(default)]
#[allow(missing_docs)]
pub struct CaseView {
    /// Empty for a new one.
    pub id: String,
    pub name: String,
    pub is_shared: bool,
    pub filter: CaseFilter,
    pub order: CaseOrder,
    /// The names that the page has for them, in their order.
    pub columns: Vec<String>,
}

/// The user who saves or deletes a view.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)]
pub struct Editor<'a> {
    pub domain: &'a str,
    pub user: &'a str,
    /// Whether the user may change shared views.
    pub may_share: bool,
}

/// A domain's shared views and then a user's own, by name.
pub async fn list(db: &Db, domain: &str, user: &str) -> Result<Vec<CaseView>> {
    let sql = "SELECT content FROM case_view WHERE domain = $1 AND staff IN ('', $2) ORDER BY staff, LOWER(name), id";
    Ok(db.all::<Json<CaseView>>(sql, args![domain, user]).await?.into_iter().map(|view| view.0).collect())
}

fn check_right(editor: Editor<'_>, view: &CaseView) -> Result {
    if view.is_shared && !editor.may_share {
        return Err(Error::conflict(wording!(
            "view_is_shared",
            "only supervisors change shared views: save your own copy"
        )));
    }
    Ok(())
}

/// Stores a view, and returns its id.
pub async fn save(tx: &Tx, editor: Editor<'_>, mut view: CaseView) -> Result<String> {
    view.name = limits::required("name", &view.name)?;
    view.filter.check()?;
    limits::count("columns", view.columns.len(), COLUMNS_MAX)?;
    view.columns.iter().try_for_each(|column| limits::length("name", column, limits::NAME_MAX))?;
    // A view must not keep a customer's name beyond the erasure of that customer.
    view.filter.search.clear();
    check_right(editor, &view)?;
    tx.exclusively(&format!("views {}", editor.domain)).await?;
    let all = list(tx, editor.domain, editor.user).await?;
    if view.id.is_empty() {
        view.id = new_id();
    } else {
        check_right(editor, all.iter().find(|other| other.id == view.id).ok_or(Error::Unknown("view"))?)?;
    }
    let others = all.iter().filter(|other| other.is_shared == view.is_shared && other.id != view.id);
    limits::count("views", others.count() + 1, VIEWS_MAX)?;
    if view.is_shared {
        let shared = all.iter().filter(|other| other.is_shared).map(|other| (&other.id, &other.name));
        let taken = wording!("view_name_taken", "another shared view has this name: choose another");
        require_unique(&view.id, &view.name, shared, taken)?;
    }
    let staff = if view.is_shared { "" } else { editor.user };
    let row = values![id = view.id, domain = editor.domain, staff, name = view.name, content = Json(&view)];
    Write::insert("case_view", row).on_conflict_update("id", &["staff", "name", "content"]).run(tx).await?;
    Ok(view.id)
}

/// Deletes a view.
pub async fn delete(tx: &Tx, editor: Editor<'_>, id: &str) -> Result {
    let all = list(tx, editor.domain, editor.user).await?;
    check_right(editor, all.iter().find(|view| view.id == id).ok_or(Error::Unknown("view"))?)?;
    Write::delete("case_view", values![id]).run(tx).await
}

//! Saves and deletes categories.

use crate::done;
use articles::library::{Category, categories};
use web_base::Caller;
use web_base::api::{Id, Nothing, requests};
use web_base::{Problem, Result};

requests! {
    pub(crate) struct DeleteArticleCategory {
        slug: String,
    }
}

pub(super) async fn save(caller: &Caller, category: Category) -> Result<Id<i64>> {
    let tx = caller.store().begin().await?;
    caller
        .require_unchanged(&tx, async {
            Ok(categories::list(&tx, &caller.domain.id)
                .await?
                .into_iter()
                .find(|stored| stored.id == category.id))
        })
        .await?;
    let id = categories::save(&tx, &caller.domain.id, category).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(super) async fn delete(caller: &Caller, request: DeleteArticleCategory) -> Result<Nothing> {
    let all = categories::list(caller.store(), &caller.domain.id).await?;
    let category =
        all.iter().find(|one| one.slug == request.slug).ok_or_else(|| Problem::unknown("category"))?;
    let tx = caller.store().begin().await?;
    categories::delete(&tx, &caller.domain.id, category.id).await?;
    done(tx).await
}

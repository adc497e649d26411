//! Links imported cases to each other.

use super::given::ImportedCase;
use crate::cases::{links, locking};
use crate::customers::custom_fields::Entity;
use crate::imports::records::{self, Source};
use crate::touchpoints::touchpoint_configs::TouchpointConfig;
use crate::{CaseId, Error, Result, Store, Wording};

/// Links a case to the related ones that are there. Each link is a transaction of its own, since it locks two cases.
pub(super) async fn add(
    store: &Store,
    mailbox: &TouchpointConfig,
    case: &ImportedCase,
    id: &CaseId,
) -> Result<Vec<Wording>> {
    let mut warnings = Vec::new();
    for external_id in &case.linked_external_ids {
        let Some(other) = locking::imported(store, &mailbox.domain, external_id).await? else { continue };
        let mut tx = store.begin().await?;
        // A link that staff have removed stays removed.
        let pair = format!("{} {}", id.min(&other.id), id.max(&other.id));
        let source = Source { scope: &mailbox.domain, kind: Entity::Case, id: &format!("link {pair}") };
        if other.id == *id || source.find(&tx).await?.is_some() {
            continue;
        }
        match links::link(&mut tx, id, &other.id, true).await {
            Err(cause @ (Error::Invalid(_) | Error::Unknown(_))) => {
                warnings.push(records::left_out(external_id, cause))
            }
            linked => {
                linked?;
                source.save(&tx, id, records::Values::new()).await?;
                tx.commit().await?;
            }
        }
    }
    Ok(warnings)
}

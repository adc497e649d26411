//! The endpoints that say what uses a configured thing, and which things name deleted ones.

use crate::feature::{Feature, endpoints};
use messages::base::limits;
use messages::organisation::rights::Right::ManageSettings;
use std::collections::BTreeSet;
use web_base::api::{Nothing, requests};
use web_base::{Caller, Result};
use web_catalogue::{BrokenReferences, Kind, ThingId, UserGroup, broken_references};

/// The most things that are deleted together.
const THINGS_MAX: usize = 5_000;
/// A request may read much of a workspace's configuration.
const AT_ONCE_MAX: u32 = 8;

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        AnyRight:
            "references/used-by" => used_by,
            "references/broken-in" => broken_in;
        [ManageSettings]:
            "references/broken" => broken;
    },
    not_audited: &["references/used-by", "references/broken-in", "references/broken"],
    audit_subjects: &[],
    with_large_body: &[],
};

requests! {
    struct UsedByRequest {
        /// Those that are to be deleted together.
        things: Vec<ThingId>,
    }

    struct BrokenInRequest {
        kinds: BTreeSet<Kind>,
    }
}

/// Checks the caller's right to some kinds, and takes one of the caller's turns.
fn admit(caller: &Caller, kinds: impl IntoIterator<Item = Kind>) -> Result<impl Send> {
    for kind in kinds {
        caller.require_any(kind.declaration().rights)?;
    }
    caller.tier.limiter.hold(AT_ONCE_MAX, "searches for references at once", &caller.user.id)
}

async fn used_by(caller: &Caller, UsedByRequest { things }: UsedByRequest) -> Result<Vec<UserGroup>> {
    limits::count("things", things.len(), THINGS_MAX)?;
    let _turn = admit(caller, things.iter().map(|thing| thing.kind))?;
    web_catalogue::used_by(caller, &things).await
}

/// For the marks in a list of things.
async fn broken_in(caller: &Caller, BrokenInRequest { kinds }: BrokenInRequest) -> Result<BrokenReferences> {
    let kinds = Vec::from_iter(kinds);
    let _turn = admit(caller, kinds.iter().copied())?;
    broken_references(caller, &kinds).await
}

async fn broken(caller: &Caller, _: Nothing) -> Result<BrokenReferences> {
    let _turn = admit(caller, [])?;
    broken_references(caller, Kind::ALL).await
}

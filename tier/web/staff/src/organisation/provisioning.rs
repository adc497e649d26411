//! The endpoints for group mappings, and for the state of provisioning.

use crate::done;
use messages::accounts::audit::changes::Target;
use messages::organisation::provisioning::claims::{self, ClaimSettings};
use messages::organisation::provisioning::due;
use messages::organisation::provisioning::groups::{self, GroupSize};
use messages::organisation::provisioning::mappings::{self, Mapping, TeamPosition};
use messages::organisation::provisioning::refused_deactivations::{self, RefusedDeactivation};
use messages::organisation::provisioning::results::{self, RefusedUser};
use messages::organisation::rights::Right;
use serde_json::json;
use web_base::Caller;
use web_base::Result;
use web_base::api::{Id, Nothing, answers, requests};

requests! {
    pub(crate) struct FindGroups {
        /// A part of the name.
        search: String,
    }

    pub(crate) struct SaveMapping {
        mapping: Mapping,
    }

    pub(crate) struct SaveGroupsClaim {
        /// Empty: claims are ignored.
        claim: String,
        /// Whether a sign-on without the claim means that the person is in no group.
        missing_claim_removes_groups: bool,
    }
}

answers! {
    pub(crate) struct ProvisioningSettings {
        /// Whether the operator has set up an identity provider.
        has_single_sign_on: bool,
        claim: String,
        missing_claim_removes_groups: bool,
        /// Those of the caller's domain.
        mappings: Vec<Mapping>,
    }

    pub(crate) struct ProvisioningStatus {
        /// The people to whom the mappings are still to be applied.
        due: i64,
        /// The first page of those who did not get everything.
        refused: Vec<RefusedUser>,
        refused_total: usize,
        /// The first page of those that have not been put right.
        refused_deactivations: Vec<RefusedDeactivation>,
    }

    pub(crate) struct ProvisionedGroups {
        /// The first page of those that match.
        rows: Vec<GroupSize>,
        /// All of the account's.
        total: i64,
    }
}

pub(crate) async fn settings(caller: &Caller, _: Nothing) -> Result<ProvisioningSettings> {
    let claim = claims::settings(caller.store(), &caller.user.account).await?;
    Ok(ProvisioningSettings {
        has_single_sign_on: caller.tier.config.oidc.is_some(),
        claim: claim.name,
        missing_claim_removes_groups: claim.missing_removes_groups,
        mappings: mappings::list(caller.store(), &caller.domain.id).await?,
    })
}

pub(crate) async fn status(caller: &Caller, _: Nothing) -> Result<ProvisioningStatus> {
    let (store, account) = (caller.store(), &caller.user.account);
    Ok(ProvisioningStatus {
        due: due::count(store, account).await?,
        refused: results::refused(store, account).await?,
        refused_total: results::refused_ids(store, account).await?.len(),
        refused_deactivations: refused_deactivations::list(store, account).await?,
    })
}

pub(crate) async fn find_groups(caller: &Caller, request: FindGroups) -> Result<ProvisionedGroups> {
    let (store, account) = (caller.store(), &caller.user.account);
    let rows = groups::sizes(store, account, &request.search).await?;
    Ok(ProvisionedGroups { rows, total: groups::count(store, account).await? })
}

/// Refuses a mapping that gives what the caller could not give directly.
async fn check_may_give(caller: &Caller, mapping: &Mapping) -> Result {
    let organisation = caller.organisation().await?;
    if let Some(assignment) = &mapping.assignment.0 {
        caller.check_may_grant(&organisation.grants_of(assignment))?;
    }
    if mapping.team_position != TeamPosition::None {
        caller.check_may_arrange_teams(&organisation)?;
    }
    if mapping.changes_desks() {
        caller.require(Right::ManagePeople)?;
    }
    Ok(())
}

pub(crate) async fn save_mapping(caller: &Caller, SaveMapping { mapping }: SaveMapping) -> Result<Id> {
    let mut mapping =
        Mapping { account: caller.user.account.clone(), domain: caller.domain.id.clone(), ..mapping };
    if !mapping.id.is_empty() {
        check_may_give(caller, &mappings::get(caller.store(), &mapping.domain, &mapping.id).await?).await?;
    }
    if let Some(assignment) = mapping.assignment.0.take() {
        mapping.assignment.0 = Some(caller.grantable(assignment).await?);
    }
    check_may_give(caller, &mapping).await?;
    let tx = caller.store().begin().await?;
    caller.require_unchanged(&tx, mappings::get(&tx, &caller.domain.id, &mapping.id)).await?;
    let id = mappings::save(&tx, mapping).await?;
    tx.commit().await?;
    Ok(Id { id })
}

pub(crate) async fn delete_mapping(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    check_may_give(caller, &mappings::get(caller.store(), &caller.domain.id, &id).await?).await?;
    let tx = caller.store().begin().await?;
    mappings::delete(&tx, &caller.domain.id, &id).await?;
    done(tx).await
}

/// The claim decides whom all mappings reach, so the caller must be able to give what they give.
pub(crate) async fn save_claim(caller: &Caller, request: SaveGroupsClaim) -> Result<Nothing> {
    for mapping in mappings::of_account(caller.store(), &caller.user.account).await? {
        check_may_give(caller, &mapping).await?;
    }
    let settings =
        ClaimSettings { name: request.claim, missing_removes_groups: request.missing_claim_removes_groups };
    let tx = caller.store().begin().await?;
    let as_form = |settings: &ClaimSettings| json!({ "claim": settings.name, "missing_claim_removes_groups": settings.missing_removes_groups });
    let stored = async || messages::Result::Ok(as_form(&claims::settings(&tx, &caller.user.account).await?));
    caller.require_unchanged(&tx, stored()).await?;
    caller.note_change(Target::settings("provisioning"), &stored().await?, &as_form(&settings));
    claims::set_settings(&tx, &caller.user.account, &settings).await?;
    done(tx).await
}

/// Applies the mappings again to those who did not get everything.
pub(crate) async fn retry(caller: &Caller, _: Nothing) -> Result<Nothing> {
    let refused = results::refused_ids(caller.store(), &caller.user.account).await?;
    let tx = caller.store().begin().await?;
    due::add(&tx, &refused).await?;
    done(tx).await
}

/// Takes a user's refused deactivation off the list, until the provider tries again.
pub(crate) async fn dismiss_refusal(caller: &Caller, Id { id }: Id) -> Result<Nothing> {
    let tx = caller.store().begin().await?;
    refused_deactivations::clear(&tx, &caller.user.account, &id).await?;
    done(tx).await
}

//! The endpoints for how long sign-ins last, and for the networks from which they may come.

use crate::done;
use messages::accounts::audit::changes::Target;
use messages::staff::sessions;
use messages::staff::sign_in_limits::{self, SignInLimits};
use messages::wording;
use web_base::api::{Nothing, answers};
use web_base::{Caller, Problem, Result};

answers! {
    pub(crate) struct SignInLimitsPage {
        limits: SignInLimits,
        /// The IP address that the caller comes from.
        own_address: String,
        /// Whether that is the address of a proxy which the operator has not listed.
        is_behind_unlisted_proxy: bool,
    }
}

pub(crate) async fn get(caller: &Caller, _: Nothing) -> Result<SignInLimitsPage> {
    Ok(SignInLimitsPage {
        limits: sign_in_limits::get(caller.store(), &caller.user.account).await?,
        own_address: caller.source.address.to_string(),
        is_behind_unlisted_proxy: caller.source.is_unlisted_proxy,
    })
}

pub(crate) async fn save(caller: &Caller, limits: SignInLimits) -> Result<Nothing> {
    let (limits, account, address) = (limits.checked()?, &caller.user.account, caller.source.address);
    if !limits.networks.allow(address) {
        return Err(Problem::wrong(wording!(
            "own_network_missing",
            "these networks would lock you out: add your own address, {address}",
            address
        )));
    }
    let tx = caller.store().begin().await?;
    let former = sign_in_limits::lock(&tx, account).await?;
    caller.require_original(&serde_json::json!(former))?;
    sessions::set_limits(&tx, account, &former, &limits).await?;
    caller.note_change(Target::settings("sign_in"), &former, &limits);
    done(tx).await
}

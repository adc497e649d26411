//! The endpoints for what the account requires of a sign-in.

use crate::done;
use messages::accounts::audit::changes::Target;
use messages::staff::sign_in_rule::{self, Counts, SignInRule};
use messages::staff::users::{self, Role};
use messages::staff::{oidc_subjects, second_factor};
use messages::wording;
use serde_json::json;
use web_base::Caller;
use web_base::api::{Nothing, answers, requests};
use web_base::{Problem, Result};

requests! {
    pub(crate) struct SaveSignInRule {
        rule: SignInRule,
    }
}

answers! {
    pub(crate) struct SignInSettings {
        rule: SignInRule,
        /// Whether the operator has set up an identity provider.
        has_single_sign_on: bool,
        counts: Counts,
    }
}

pub(crate) async fn get(caller: &Caller, _: Nothing) -> Result<SignInSettings> {
    let (store, account) = (caller.store(), &caller.user.account);
    Ok(SignInSettings {
        rule: sign_in_rule::get(store, account).await?,
        has_single_sign_on: caller.tier.config.oidc.is_some(),
        counts: sign_in_rule::counts(store, account).await?,
    })
}

pub(crate) async fn save(caller: &Caller, SaveSignInRule { rule }: SaveSignInRule) -> Result<Nothing> {
    if rule == SignInRule::SingleSignOn {
        check_way_in(caller).await?;
    }
    let tx = caller.store().begin().await?;
    let stored =
        async || messages::Result::Ok(json!({ "rule": sign_in_rule::get(&tx, &caller.user.account).await? }));
    caller.require_unchanged(&tx, stored()).await?;
    caller.note_change(Target::settings("sign_in"), &stored().await?, &json!({ "rule": rule }));
    sign_in_rule::set(&tx, &caller.user.account, rule).await?;
    done(tx).await
}

/// Refuses to turn passwords off while no administrator is known to get in without one.
async fn check_way_in(caller: &Caller) -> Result {
    let (store, account) = (caller.store(), &caller.user.account);
    if caller.tier.config.oidc.is_none() {
        return Err(Problem::wrong(wording!(
            "no_single_sign_on",
            "single sign-on is not set up: ask the operator to connect your identity provider first"
        )));
    }
    let bound = oidc_subjects::bound_users(store, account).await?;
    let users = users::list(store, account).await?;
    for user in users.iter().filter(|user| user.role == Role::Administrator && !user.disabled) {
        if bound.contains(&user.id) || second_factor::state(store, &user.id).await?.is_on {
            return Ok(());
        }
    }
    Err(Problem::wrong(wording!(
        "administrators_locked_out",
        "no administrator could sign in any more: let one use single sign-on once, or set up a second factor"
    )))
}

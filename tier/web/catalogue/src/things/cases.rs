//! SLA policies, views of cases, and companies.

use crate::mentions::Mentions;
use crate::thing::Thing;
use crate::workspace::Workspace;
use crate::{Kind, uses};
use messages::cases::lists::views::{self as stored_views, CaseView};
use messages::cases::policy::Policy;
use messages::customers::companies::{self as stored_companies, names_in_account};
use web_base::Result;

pub(crate) async fn policies(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |(mut policy, position): (Policy, usize)| {
        Thing::new(Kind::SlaPolicy, &policy.id, &policy.name)
            .with_settings(&policy)
            .with_setting("position", position)
            .using(uses::of_sla_policy(&mut policy.applies_to, &mut policy.schedule))
    };
    Ok(messages::cases::policies::list(workspace.store(), workspace.id())
        .await?
        .into_iter()
        .zip(1..)
        .map(thing)
        .collect())
}

/// The shared views and the caller's own. Those of all other users could be a hundred thousand.
pub(crate) async fn views(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let thing = |mut view: CaseView| {
        Thing::new(Kind::CaseView, &view.id, &view.name)
            .with_settings(&view)
            .using(uses::of_case_view(&mut view.filter, &view.columns))
    };
    let views = stored_views::list(workspace.store(), workspace.id(), &workspace.caller.user.id).await?;
    Ok(views.into_iter().map(thing).collect())
}

pub(crate) async fn companies(workspace: Workspace<'_>) -> Result<Vec<Thing>> {
    let names = names_in_account(workspace.store(), workspace.account(), workspace.companies).await?;
    Ok(names.iter().map(|(id, name)| Thing::new(Kind::Company, id, name)).collect())
}

pub(crate) async fn company_settings(workspace: Workspace<'_>, mentions: &Mentions) -> Result<Vec<Thing>> {
    let (store, account, mut things) = (workspace.store(), workspace.account(), Vec::new());
    for (id, name) in names_in_account(store, account, &mentions.stored_ids()).await? {
        let company = stored_companies::get(store, account, &id).await?;
        things.push(Thing::new(Kind::Company, &id, &name).with_settings(&company));
    }
    Ok(things)
}

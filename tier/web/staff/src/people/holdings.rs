//! The endpoint that tells what a person still holds, as far as the caller's rights in each workspace show it.

use messages::accounts::{cluster_config, domains};
use messages::organisation::permissions::Permissions;
use messages::organisation::rights::Right;
use messages::staff::people::holdings::{self, Holding, HoldingKind, READ_MAX};
use messages::staff::users;
use reports::Language;
use reports::library::defaults;
use web_base::api::{answers, requests};
use web_base::{Caller, Result};

/// The most things that a group lists.
const LISTED_MAX: usize = 10;

requests! {
    pub(crate) struct FindHoldings {
        /// The user.
        id: String,
        /// For the names of default reports.
        language: Language,
    }
}

answers! {
    pub(crate) struct Holdings {
        name: String,
        is_disabled: bool,
        /// Empty without a desk.
        agent: String,
        /// None is empty.
        groups: Vec<HoldingGroup>,
        /// The kinds of which the caller's rights do not show everything in every workspace.
        restricted: Vec<HoldingKind>,
        /// The working keys that anybody may have created.
        keys_without_creator: usize,
    }

    /// The things of one kind in one workspace.
    pub(crate) struct HoldingGroup {
        kind: HoldingKind,
        /// Empty for links that belong to no workspace.
        domain: String,
        /// The first ones.
        listed: Vec<Holding>,
        count: usize,
        /// Whether there may be more than were counted.
        is_cut: bool,
    }
}

/// Each kind with the rights of which one shows it on its own screen. The person's managers see those without any.
const KINDS: [(HoldingKind, &[Right]); 11] = [
    (HoldingKind::ApiKey, &[Right::ManageKeys]),
    (HoldingKind::ReportKey, &[Right::ManageKeys]),
    (HoldingKind::WallboardLink, &[Right::ManageKeys]),
    (HoldingKind::PasswordLink, &[]),
    (HoldingKind::SignInLink, &[]),
    (HoldingKind::CalendarLink, &[]),
    (HoldingKind::MailedReport, &[Right::ManageReports]),
    (HoldingKind::Case, &[Right::ViewConversations]),
    (HoldingKind::Review, &[Right::ManageQuality, Right::ReviewQuality, Right::DecideAppeals]),
    (HoldingKind::Calibration, &[Right::ManageQuality]),
    (HoldingKind::Shift, &[Right::ViewPlanning, Right::ManagePlanning]),
];

pub(crate) async fn get(caller: &Caller, request: FindHoldings) -> Result<Holdings> {
    let (store, account) = (caller.store(), &caller.user.account);
    let user = users::get(store, account, &request.id).await?;
    caller.check_may_manage(&caller.organisation().await?, &user)?;
    let mut workspaces = Vec::new();
    for domain in domains::list(store, account).await? {
        let permissions =
            Permissions::with_grants(store, caller.permissions.grants().clone(), &domain.id).await?;
        workspaces.push((domain.id, permissions));
    }
    let desk_queues = cluster_config::settings_of(store, &user.agent).await?.queues.0;

    let (mut groups, mut restricted) = (Vec::new(), Vec::new());
    for (kind, rights) in KINDS {
        let mut all = holdings::of(store, &user, kind).await?;
        if kind == HoldingKind::MailedReport {
            all.iter_mut().for_each(|report| name_default_report(report, request.language));
        }
        let is_cut = all.len() == READ_MAX;
        let mut add_group = |domain: &str, mut listed: Vec<Holding>| {
            let count = listed.len();
            listed.truncate(LISTED_MAX);
            if count > 0 {
                groups.push(HoldingGroup { kind, domain: domain.to_owned(), listed, count, is_cut });
            }
        };
        if rights.is_empty() {
            add_group("", all);
            continue;
        }
        // Nobody sees the unfinished reviews of their own work.
        all.retain(|one| kind != HoldingKind::Review || one.agent != caller.user.agent);
        for (domain, permissions) in &workspaces {
            let areas = Vec::from_iter(rights.iter().map(|right| permissions.area(*right)));
            let is_shown = |one: &&Holding| {
                one.domain == *domain
                    && areas.iter().any(|area| {
                        area.has_work(&one.queue, &one.agent)
                            || kind == HoldingKind::Shift && area.has_any_queue(&desk_queues)
                    })
            };
            add_group(domain, all.iter().filter(is_shown).cloned().collect());
        }
        if !workspaces.iter().all(|(_, own)| rights.iter().any(|right| own.has_everywhere(*right))) {
            restricted.push(kind);
        }
    }

    let mut unknown = holdings::keys_without_creator(store, account).await?;
    unknown.retain(|domain| caller.permissions.grants().has(Right::ManageKeys, domain));
    Ok(Holdings {
        name: user.name,
        is_disabled: user.disabled,
        agent: user.agent,
        groups,
        restricted,
        keys_without_creator: unknown.len(),
    })
}

fn name_default_report(report: &mut Holding, language: Language) {
    if let Some(default) = defaults::find(&report.name, language) {
        default.name.clone_into(&mut report.name);
    }
}

//! The endpoints of a domain's settings and its failed jobs.

pub(crate) mod daily_limits;
pub(crate) mod desk_settings;
pub(crate) mod failures;
pub(crate) mod search;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{ManageAccount, ManageSettings, ManageTemplates};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        AnyRight:
            "templates" => desk_settings::templates;
        [ManageTemplates]:
            "templates/save" => desk_settings::save_template,
            "templates/delete" => desk_settings::delete_template;
        [ManageSettings]:
            "settings/save" => desk_settings::save_settings,
            "daily-limits" => daily_limits::list,
            "daily-limits/save" => daily_limits::save,
            "failures" => failures::list,
            "failures/retry" => failures::retry,
            "failures/dismiss-restore" => failures::dismiss_restore,
            "failures/dismiss" => failures::dismiss;
        [ManageAccount]:
            "search/settings" => search::setting,
            "search/save" => search::save;
    },
    not_audited: &["templates", "daily-limits", "failures", "search/settings"],
    audit_subjects: &[],
    with_large_body: &[],
};

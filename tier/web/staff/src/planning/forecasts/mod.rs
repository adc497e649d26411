//! The endpoints of forecasts and of the staffing need.

mod access;
mod forecast;
mod history;
mod staffing;

use super::Feature;
use crate::feature::endpoints;
use channels::Channel;
use messages::organisation::rights::Right::{ManagePlanning, ViewPlanning};
use reports::file_formats::Separator;
use web_base::api::{answers, requests};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewPlanning, ManagePlanning]:
            "planning/forecasts/queues" => access::queues,
            "planning/forecasts/week" => forecast::week,
            "planning/forecasts/export" => forecast::export,
            "planning/marked-days" => history::marked_days,
            "planning/imports" => history::list_imports,
            "planning/staffing/week" => staffing::week,
            "planning/staffing/export" => staffing::export,
            "planning/staffing/settings" => staffing::read_settings;
        [ManagePlanning]:
            "planning/forecasts/make" => forecast::make,
            "planning/forecasts/add-change" => forecast::add_change,
            "planning/forecasts/remove-change" => forecast::remove_change,
            "planning/marked-days/save" => history::mark_day,
            "planning/marked-days/remove" => history::remove_mark,
            "planning/imports/preview" => history::preview_import,
            "planning/imports/add" => history::add_import,
            "planning/imports/remove" => history::remove_import,
            "planning/staffing/calculate" => staffing::calculate,
            "planning/staffing/save-settings" => staffing::save_settings;
    },
    not_audited: &[
        "planning/forecasts/queues",
        "planning/forecasts/week",
        "planning/marked-days",
        "planning/imports",
        "planning/imports/preview",
        "planning/staffing/week",
        "planning/staffing/settings",
    ],
    audit_subjects: &[
        ("planning/forecasts/", "/week"),
        ("planning/forecasts/add-change", "/days"),
        ("planning/marked-days/", "/day"),
        ("planning/staffing/", "/week"),
    ],
    with_large_body: &["planning/imports/preview", "planning/imports/add"],
};

requests! {
    pub(crate) struct PlanningWeek {
        /// Any of its dates.
        week: String,
    }

    pub(crate) struct PlanningSelection {
        /// Any of its dates.
        week: String,
        /// Empty for all queues.
        queue: String,
        /// Only a forecast is kept by channel.
        channel: Option<Channel>,
        /// For an export.
        separator: Separator,
    }
}

answers! {
    pub(crate) struct PlanningExport {
        csv: String,
    }
}

//! The endpoints that set up and test touchpoints.

pub(crate) mod connect_timeout;
pub(crate) mod diagnostics;
pub mod oauth;
pub(crate) mod profiles;
pub mod settings;
pub(crate) mod sip_traces;
pub(crate) mod test_call;
pub(crate) mod test_messages;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{
    ImportCases, ManageAutomations, ManageFlows, ManageRouting, ManageSettings, ManageTemplates,
    ManageTouchpoints,
};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ManageTouchpoints, ManageRouting, ManageFlows, ManageAutomations, ManageSettings, ManageTemplates, ImportCases]:
            "connectors" => settings::connectors,
            "entrances" => settings::list;
        [ManageTouchpoints]:
            "entrances/save" => settings::save,
            "entrances/renew" => settings::renew_secrets,
            "entrances/health" => settings::health,
            "entrances/log" => settings::log,
            "entrances/test" => settings::test,
            "entrances/diagnostics" => diagnostics::of_touchpoint,
            "entrances/settle" => settings::settle,
            "entrances/profile" => profiles::get,
            "entrances/save-profile" => profiles::save,
            "calls/test" => test_call::make,
            "calls/traces" => sip_traces::list,
            "calls/download-trace" => sip_traces::download,
            "round-trips/start" => test_messages::start,
            "round-trips/latest" => test_messages::latest;
        [ManageAutomations]:
            "connections/diagnostics" => diagnostics::of_connection;
    },
    not_audited: &[
        "calls/traces",
        "connectors",
        "entrances",
        "entrances/health",
        "entrances/log",
        "entrances/profile",
        "round-trips/latest",
    ],
    audit_subjects: &[("calls/download-trace", "/call_id")],
    with_large_body: &["entrances/save-profile"],
};

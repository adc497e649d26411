//! The endpoints for teams, roles, statuses, API keys, provisioning, and the way in which people sign in.

pub(crate) mod api_keys;
pub(crate) mod key_creators;
pub(crate) mod provisioning;
pub mod roles;
pub(crate) mod sign_in_limits;
pub(crate) mod sign_in_rule;
pub mod statuses;
pub mod teams;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{
    ManageKeys, ManagePeople, ManageRoles, ManageSettings, ManageSignIn, ManageTeams, ViewPeople,
};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ViewPeople, ManagePeople, ManageTeams]:
            "teams" => teams::list;
        [ViewPeople, ManagePeople, ManageTeams, ManageRoles, ManageKeys, ManageSignIn]:
            "roles" => roles::list;
        [ManageTeams]:
            "teams/save" => teams::save,
            "teams/delete" => teams::delete;
        [ManageSettings]:
            "statuses/save" => statuses::save;
        [ManageKeys]:
            "api-keys" => api_keys::list,
            "api-keys/create" => api_keys::create,
            "api-keys/change" => api_keys::change,
            "api-keys/revoke" => api_keys::revoke;
        [ManageRoles]:
            "roles/save" => roles::save,
            "roles/delete" => roles::delete;
        [ManageSignIn]:
            "provisioning" => provisioning::settings,
            "provisioning/status" => provisioning::status,
            "provisioning/groups" => provisioning::find_groups,
            "provisioning/save-mapping" => provisioning::save_mapping,
            "provisioning/delete-mapping" => provisioning::delete_mapping,
            "provisioning/save-claim" => provisioning::save_claim,
            "provisioning/retry" => provisioning::retry,
            "provisioning/dismiss-refusal" => provisioning::dismiss_refusal,
            "sign-in-limits" => sign_in_limits::get,
            "sign-in-limits/save" => sign_in_limits::save,
            "sign-in-rule" => sign_in_rule::get,
            "sign-in-rule/save" => sign_in_rule::save;
    },
    not_audited: &[
        "teams",
        "roles",
        "api-keys",
        "provisioning",
        "provisioning/status",
        "provisioning/groups",
        "sign-in-limits",
        "sign-in-rule",
    ],
    audit_subjects: &[
        ("teams/save", "/team/name"),
        ("teams/save", "/team/leads"),
        ("roles/save", "/role/name"),
        ("roles/save", "/role/rights"),
        ("api-keys/create", "/name"),
        ("api-keys/create", "/assignment/role"),
        ("api-keys/create", "/assignment/ids"),
        ("sign-in-rule/save", "/rule"),
        ("provisioning/save-mapping", "/mapping/group_name"),
        ("provisioning/save-mapping", "/mapping/assignment/role"),
        ("provisioning/save-mapping", "/mapping/assignment/ids"),
        ("provisioning/save-mapping", "/mapping/team"),
        ("provisioning/save-mapping", "/mapping/queues"),
        ("provisioning/save-claim", "/claim"),
    ],
    with_large_body: &[],
};

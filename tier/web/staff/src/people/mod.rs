//! The endpoints of the People screen, and of imports.

pub(crate) mod bulk;
pub(crate) mod bulk_desks;
pub(crate) mod bulk_queues;
pub mod changes;
pub(crate) mod form;
mod holdings;
pub(crate) mod imports;
mod invitations;
pub mod person;
pub mod queue_targets;
pub mod users;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{
    ImportCases, ManageCustomerData, ManagePeople, ManageRouting, ManageTeams, ManageTemplates, ViewAuditLog,
    ViewPeople,
};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        OwnAccount:
            "me/password" => users::change_password,
            "me/signature" => users::save_signature,
            "me/sessions" => users::sessions,
            "me/end-session" => users::end_session;
        [ViewPeople, ManagePeople, ManageTeams]:
            "people" => person::list,
            "people/names" => person::names,
            "people/get" => person::get;
        [ManagePeople, ViewAuditLog]:
            "users" => users::list;
        [ManagePeople]:
            "people/holdings" => holdings::get,
            "people/save" => person::save,
            "people/delete" => person::delete,
            "people/join" => bulk_desks::join,
            "people/leave" => bulk_desks::leave,
            "people/set-skills" => bulk_desks::set_skills,
            "people/set-capacity" => bulk_desks::set_capacity,
            "people/set-role" => bulk::set_role,
            "people/add-role" => bulk::add_role,
            "people/remove-role" => bulk::remove_role,
            "people/disable" => bulk::disable,
            "people/enable" => bulk::enable,
            "people/invite" => invitations::invite,
            "people/reset" => invitations::reset,
            "people/reset-second-factor" => users::reset_second_factor,
            "users/save" => users::save,
            "users/sign-out" => users::sign_out;
        [ManagePeople, ManageTeams]:
            "people/set-team" => bulk::set_team;
        [ManageRouting]:
            "first-steps" => person::first_steps,
            "queues/add" => person::add_queues,
            "queues/change" => bulk_queues::change,
            "queues/channel-targets" => queue_targets::list,
            "queues/save-channel-targets" => queue_targets::save;
        [ManagePeople, ManageRouting, ManageTemplates, ImportCases, ManageCustomerData]:
            "imports/preview" => imports::preview,
            "imports/apply" => imports::apply;
    },
    not_audited: &[
        "me/signature",
        "me/sessions",
        "people",
        "people/names",
        "people/get",
        "people/holdings",
        "users",
        "first-steps",
        "queues/channel-targets",
        "imports/preview",
        "imports/apply",
    ],
    audit_subjects: &[
        ("people/", "/role"),
        ("people/", "/queues"),
        ("people/", "/people"),
        ("people/", "/team"),
        ("people/", "/assignment/role"),
        ("people/", "/assignment/ids"),
        ("queues/change", "/queues"),
        ("queues/add", "/names"),
        ("people/save", "/phone"),
    ],
    with_large_body: &[],
};

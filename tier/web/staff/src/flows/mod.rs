//! The endpoints of the flow editor and of bots.

pub(crate) mod audio;
pub mod bots;
pub mod editor;
pub(crate) mod test_runs;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{
    ManageConversations, ManageFlows, ManageTouchpoints, UseDesk, ViewConversations,
};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk, ViewConversations]:
            "conversations/run" => editor::run;
        [ManageConversations]:
            "conversations/leave-flow" => editor::leave;
        [ManageFlows, ManageTouchpoints]:
            "flows" => editor::list,
            "bots" => bots::list;
        [ManageFlows]:
            "flows/names" => editor::names,
            "flows/get" => editor::get,
            "flows/save" => editor::save,
            "flows/check" => editor::check,
            "flows/publish" => editor::publish,
            "flows/go-back" => editor::go_back,
            "flows/version" => editor::version,
            "flows/compare" => editor::compare,
            "flows/delete" => editor::delete,
            "flows/try" => test_runs::try_case,
            "flows/replay" => test_runs::replay,
            "bots/get" => bots::get,
            "bots/save" => bots::save,
            "bots/delete" => bots::delete,
            "bots/renew" => bots::renew_secret,
            "bots/import" => bots::import,
            "bots/ask" => bots::ask,
            "bots/unanswered" => bots::unanswered,
            "bots/settle" => bots::settle;
    },
    not_audited: &[
        "conversations/run",
        "flows",
        "bots",
        "flows/names",
        "flows/get",
        "flows/save",
        "flows/check",
        "flows/version",
        "flows/compare",
        "flows/try",
        "flows/replay",
        "bots/get",
        "bots/ask",
        "bots/unanswered",
    ],
    audit_subjects: &[],
    with_large_body: &["bots/save", "bots/import", "flows/save", "flows/check", "flows/try"],
};

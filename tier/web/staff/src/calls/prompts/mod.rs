//! The endpoints for prompts, speech servers and the audio of queues.

mod library;
mod queues;
mod speech;

use crate::feature::Feature;
use crate::feature::endpoints;
use messages::organisation::rights::Right::{ManageFlows, ManageRouting};

pub(super) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [ManageFlows, ManageRouting]:
            "prompts/list" => library::list,
            "prompts/audio" => library::play,
            "prompts/speak" => library::speak,
            "prompts/save" => library::save,
            "prompts/delete" => library::delete;
        [ManageRouting]:
            "speech/get" => speech::get,
            "speech/save" => speech::save,
            "speech/test" => speech::test,
            "queue-audio/list" => queues::list,
            "queue-audio/missing" => queues::missing,
            "queue-audio/save" => queues::save,
            "queue-audio/remove" => queues::remove;
    },
    not_audited: &[
        "prompts/list",
        "prompts/audio",
        "prompts/speak",
        "speech/get",
        "queue-audio/list",
        "queue-audio/missing",
    ],
    audit_subjects: &[
        ("prompts/save", "/name"),
        ("speech/save", "/settings/synthesis/address"),
        ("speech/save", "/settings/transcription/address"),
        ("speech/test", "/server/model"),
    ],
    with_large_body: &["prompts/save"],
};

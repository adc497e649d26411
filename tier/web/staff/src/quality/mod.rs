//! The endpoints for quality reviews: scorecards, samples, the steps of a review, and calibrations.

pub(super) mod access;
pub(super) mod assignments;
pub(super) mod calibrations;
pub mod reviews;
pub(super) mod scorecards;
pub(super) mod steps;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{DecideAppeals, ManageQuality, ReviewQuality, UseDesk};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        [UseDesk]:
            "quality/reviews/acknowledge" => steps::acknowledge,
            "quality/reviews/appeal" => steps::appeal;
        [UseDesk, ReviewQuality, DecideAppeals, ManageQuality]:
            "quality/counts" => reviews::counts,
            "quality/reviews" => reviews::list,
            "quality/reviews/get" => reviews::get,
            "quality/reviews/messages" => reviews::messages;
        [ReviewQuality, DecideAppeals, ManageQuality]:
            "quality/scorecards" => scorecards::list,
            "quality/teams" => assignments::teams;
        [ReviewQuality, ManageQuality]:
            "quality/reviewers" => assignments::reviewers,
            "quality/agents" => assignments::agents,
            "quality/reviews/delete" => reviews::delete,
            "quality/reviews/delete-unfinished" => reviews::delete_unfinished,
            "quality/calibrations" => calibrations::list,
            "quality/calibrations/get" => calibrations::get;
        [ReviewQuality]:
            "quality/samples/preview" => assignments::preview,
            "quality/samples/draw" => assignments::draw,
            "quality/reviews/add" => assignments::add,
            "quality/reviews/save" => steps::save,
            "quality/reviews/submit" => steps::submit;
        [DecideAppeals]:
            "quality/reviews/decide" => steps::decide;
        [ManageQuality]:
            "quality/scorecards/save" => scorecards::save,
            "quality/scorecards/delete" => scorecards::delete,
            "quality/calibrations/create" => calibrations::create,
            "quality/calibrations/close" => calibrations::close,
            "quality/calibrations/delete" => calibrations::delete;
    },
    not_audited: &[
        "quality/counts",
        "quality/reviews",
        "quality/reviews/get",
        "quality/reviews/messages",
        "quality/scorecards",
        "quality/teams",
        "quality/reviewers",
        "quality/agents",
        "quality/calibrations",
        "quality/calibrations/get",
        "quality/samples/preview",
        "quality/reviews/save",
    ],
    audit_subjects: &[
        ("quality/", "/scorecard"),
        ("quality/", "/scorecard/name"),
        ("quality/", "/reviewer"),
        ("quality/", "/reviewers"),
        ("quality/", "/filter/team"),
        ("quality/", "/filter/queue"),
        ("quality/", "/filter/agent"),
        ("quality/", "/seed"),
    ],
    with_large_body: &[],
};

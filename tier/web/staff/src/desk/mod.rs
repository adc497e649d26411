//! The endpoints of the agent's desk.

pub mod conversation_actions;
pub mod conversations;
pub(crate) mod dialling;
pub mod html;
pub(crate) mod inbox_feed;
pub(crate) mod mentions;
pub(crate) mod outbound;
pub(crate) mod phone_lines;
pub(crate) mod provider_templates;
pub(crate) mod session;
pub(crate) mod staggered_signal;
pub(crate) mod watch;

use crate::feature::{Feature, endpoints};
use messages::organisation::rights::Right::{
    ManageContacts, ManageConversations, UseDesk, ViewConversations,
};

pub(crate) const FEATURE: Feature = Feature {
    endpoints: endpoints! {
        OwnAccount:
            "phones/save" => dialling::save_phone;
        [UseDesk]:
            "templates/approved" => provider_templates::list,
            "conversations/mine" => conversations::mine,
            "conversations/inbox" => conversations::inbox,
            "conversations/start" => outbound::start,
            "conversations/own-history" => conversations::own_history,
            "calls/start" => dialling::start,
            "calls/hold" => dialling::hold,
            "me/hand-back" => session::hand_back;
        [UseDesk, ViewConversations]:
            "conversations/total" => conversations::total,
            "calls/get" => dialling::get,
            "mentions" => mentions::list,
            "mentions/see" => mentions::see;
        [UseDesk, ManageConversations]:
            "colleagues" => mentions::colleagues,
            "conversations/send" => conversations::send,
            "conversations/tag" => conversation_actions::tag,
            "conversations/snooze" => conversation_actions::snooze,
            "conversations/dispose" => conversation_actions::dispose,
            "conversations/redact" => conversation_actions::redact,
            "conversations/block" => conversation_actions::block;
        [ManageContacts]:
            "contacts/blocked" => conversation_actions::blocked,
            "contacts/unblock" => conversation_actions::unblock;
        [ViewConversations]:
            "conversations/history" => conversations::history;
    },
    not_audited: &[
        "templates/approved",
        "conversations/inbox",
        "conversations/mine",
        "conversations/own-history",
        "calls/hold",
        "me/hand-back",
        "conversations/total",
        "calls/get",
        "mentions",
        "mentions/see",
        "colleagues",
        "conversations/send",
        "conversations/tag",
        "conversations/snooze",
        "conversations/dispose",
        "contacts/blocked",
        "conversations/history",
    ],
    audit_subjects: &[("calls/start", "/continues"), ("phones/save", "/user"), ("phones/save", "/phone")],
    with_large_body: &["conversations/send"],
};

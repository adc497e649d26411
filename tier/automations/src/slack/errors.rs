//! Maps Slack's errors to causes.

use crate::http_client::Response;
use outside::{Cause, ErrorRow, ErrorTable, Fault};

/// The errors of the Web API and of incoming webhooks.
pub static ERRORS: ErrorTable = ErrorTable {
    provider: "Slack",
    rows: &[
        ErrorRow::new(
            &["invalid_auth", "not_authed", "account_inactive", "token_revoked", "token_expired"],
            Cause::Credentials,
            "The token is wrong, or the app has been removed.",
        ),
        ErrorRow::new(
            &["invalid_token", "no_service", "no_service_id", "no_team", "no_active_hooks", "team_disabled"],
            Cause::Credentials,
            "The webhook does not exist, or has been disabled.",
        ),
        ErrorRow::new(
            &["missing_scope", "not_allowed_token_type", "no_permission"],
            Cause::NotAllowed,
            "The token is not a bot token with the scope chat:write.",
        ),
        ErrorRow::new(
            &["action_prohibited", "accesslimited", "team_access_not_granted"],
            Cause::NotAllowed,
            "The workspace restricts this app or our IP address.",
        ),
        ErrorRow::new(&["unknown_method", "404"], Cause::BadAddress, "The URL is not Slack's API."),
        ErrorRow::new(
            &["ratelimited", "rate_limited", "message_limit_exceeded"],
            Cause::ProviderBusy,
            "Too many messages were posted.",
        ),
        ErrorRow::new(
            &["service_unavailable", "request_timeout", "team_added_to_org", "org_login_required", "503"],
            Cause::ProviderDown,
            "Slack is temporarily unavailable.",
        ),
        ErrorRow::new(
            &["internal_error", "fatal_error"],
            Cause::NoAnswer,
            "Slack failed, but may have posted the message.",
        ),
        ErrorRow::new(
            &["channel_not_found", "not_in_channel", "is_archived", "channel_is_archived"],
            Cause::NoChannel,
            "The channel is unknown or archived, or the bot is not in it.",
        ),
        ErrorRow::new(
            &[
                "restricted_action",
                "restricted_action_read_only_channel",
                "posting_to_general_channel_denied",
            ],
            Cause::NoChannel,
            "Only certain members may post in the channel.",
        ),
        ErrorRow::new(
            &["no_text", "msg_too_long", "invalid_payload", "restricted_action_thread_locked"],
            Cause::Declined,
            "Slack rejects this message.",
        ),
    ],
};

/// After a server error other than 503, the message may have been posted.
pub(super) fn refusal(response: &Response, code: &str, words: &str) -> Fault {
    let fault = response.refusal(&ERRORS, code, words);
    let is_unconfirmed =
        response.status.is_server_error() && response.status != 503 && ERRORS.find(code).is_none();
    if is_unconfirmed { Fault { cause: Cause::NoAnswer, ..fault } } else { fault }
}

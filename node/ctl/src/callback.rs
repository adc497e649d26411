//! `ctl callback settings` configures a domain's callbacks, and `ctl callback request` requests one.

use super::client::{Client, mutation};
use super::output::{Output, time};
use super::settings::{millis, missing};
use super::{get, partial_update};
use node::failure::Failure;
use proto::v1;
use proto::v1::admin_client::AdminClient;
use proto::v1::routing_client::RoutingClient;

const SETTINGS_EXAMPLES: &str = "\
Examples:
  centralita ctl callback settings dom_1
  centralita ctl callback settings dom_1 --attempts 3 --retry 10m --dial 30s --expire 4h --resume 2m
  centralita ctl callback settings dom_1 --retry 5m      # the rest is kept
  centralita ctl callback settings dom_1 --none

A customer with a callback keeps the place in line and may hang up. The agent accepts, dials, and
reports whether the customer was reached.
Omitted settings are unchanged. Defaults: --retry 5m, --dial 30s, --resume 0s. Pending callbacks
keep their settings.";

pub(super) const REQUEST_EXAMPLES: &str = "\
Examples:
  centralita ctl callback request conv_1_9 --contact '+34 600 111 222'
  centralita ctl callback request conv_1_9 --in 30m
  centralita ctl callback request conv_1_9 --cancel    # it ends, as abandoned";

/// What a domain starts with where its first settings do not say.
const FIRST: v1::CallbackSettings = v1::CallbackSettings {
    attempts: 0,
    retry_after_ms: 300_000,
    dial_ms: 30_000,
    expires_after_ms: 0,
    resume_within_ms: 0,
};

/// Callback commands. Without a subcommand the arguments are those of `settings`, as in the first release.
#[derive(Debug, clap::Args)]
#[command(subcommand_negates_reqs = true, arg_required_else_help = true)]
#[command(
    override_usage = "centralita ctl callback request CONVERSATION\n       centralita ctl callback settings DOMAIN"
)]
#[command(mut_args(|arg| arg.hide(true)))]
pub(super) struct Callback {
    #[command(subcommand)]
    command: Option<Command>,
    #[command(flatten)]
    settings: Option<Settings>,
}

#[derive(Debug, clap::Subcommand)]
enum Command {
    /// Request or cancel a callback for a waiting customer.
    #[command(after_help = REQUEST_EXAMPLES)]
    Request(Request),
    /// Show or change a domain's callback settings.
    #[command(after_help = SETTINGS_EXAMPLES)]
    Settings(Settings),
}

impl Callback {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        match (self.command, self.settings) {
            (Some(Command::Request(request)), None) => request.run(client, out).await,
            (Some(Command::Settings(settings)), None) | (None, Some(settings)) => {
                settings.run(client, out, supervisor).await
            }
            _ => Err(missing("put `request` or `settings` before the other arguments")),
        }
    }
}

/// Shows or changes a domain's callback settings.
#[derive(Debug, clap::Args)]
struct Settings {
    /// Domain id, for example dom_1.
    domain: String,
    /// Attempts to reach a customer: 1 to 10.
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(1..=10))]
    attempts: Option<u32>,
    /// Delay after a failed attempt: 1 s to 24 h.
    #[arg(long, value_name = "TIME", value_parser = millis)]
    retry: Option<u64>,
    /// Connect timeout after an accept: 1 s to 5 min.
    #[arg(long, value_name = "TIME", value_parser = millis)]
    dial: Option<u64>,
    /// Lifetime of a callback: 1 min to 7 days.
    #[arg(long, value_name = "TIME", value_parser = millis)]
    expire: Option<u64>,
    /// Time to resume an abandoned place: at most the domain's retention of ended conversations.
    #[arg(long, value_name = "TIME", value_parser = millis)]
    resume: Option<u64>,
    /// Disable callbacks and resuming.
    #[arg(long, conflicts_with_all = ["attempts", "retry", "dial", "expire", "resume"])]
    none: bool,
}

impl Settings {
    /// Whether any setting is given.
    fn changes(&self) -> bool {
        self.attempts.is_some()
            || [self.retry, self.dial, self.expire, self.resume].iter().any(Option::is_some)
    }

    /// The present settings with what is given in place of them.
    fn over(&self, present: Option<v1::CallbackSettings>) -> Result<v1::CallbackSettings, Failure> {
        let present = match present.filter(|present| present.attempts > 0) {
            Some(present) => present,
            None if self.attempts.is_some() && self.expire.is_some() => FIRST,
            None => {
                let what = "callbacks are disabled in this domain: give --attempts and --expire, as --attempts 3 --expire 4h";
                return Err(missing(what));
            }
        };
        Ok(v1::CallbackSettings {
            attempts: self.attempts.unwrap_or(present.attempts),
            retry_after_ms: self.retry.unwrap_or(present.retry_after_ms),
            dial_ms: self.dial.unwrap_or(present.dial_ms),
            expires_after_ms: self.expire.unwrap_or(present.expires_after_ms),
            resume_within_ms: self.resume.unwrap_or(present.resume_within_ms),
        })
    }

    async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        if !self.changes() && !self.none {
            let shown = get::domain(client, &self.domain).await?.callback.unwrap_or_default();
            return out.print("CallbackSettings", &shown, |shown| {
                format!("{}: {}", self.domain, line(Some(shown)))
            });
        }
        let done = partial_update::change(|| async {
            let found = get::domain(client, &self.domain).await?;
            let request = v1::SetCallbackRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: self.domain.clone(),
                callback: if self.none { None } else { Some(self.over(found.callback)?) },
            };
            let call = || async { AdminClient::new(client.channel()).set_callback(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }
}

/// Requests or cancels a callback.
#[derive(Debug, clap::Args)]
pub(super) struct Request {
    /// Conversation id, for example conv_1_9.
    conversation: String,
    /// The customer's number or address, up to 64 bytes.
    #[arg(long, value_name = "TEXT", default_value = "")]
    contact: String,
    /// Delay before the first offer.
    #[arg(long = "in", value_name = "TIME", default_value = "0s", value_parser = millis)]
    not_before: u64,
    /// Cancel the callback; the conversation ends as abandoned.
    #[arg(long)]
    cancel: bool,
}

impl Request {
    pub(super) async fn run(self, client: &Client, out: Output) -> Result<(), Failure> {
        let (mutation, conversation) = (mutation(), self.conversation);
        let routing = || RoutingClient::new(client.channel());
        if self.cancel {
            let request = v1::CancelCallbackRequest { mutation, conversation };
            let call = || async { routing().cancel_callback(request.clone()).await };
            return out.done(&client.call(call).await?);
        }
        let (contact, not_before_ms) = (self.contact, self.not_before);
        let request = v1::RequestCallbackRequest { mutation, conversation, contact, not_before_ms };
        let call = || async { routing().request_callback(request.clone()).await };
        out.done(&client.call(call).await?)
    }
}

/// In a few words.
pub(super) fn line(settings: Option<&v1::CallbackSettings>) -> String {
    match settings {
        None | Some(v1::CallbackSettings { attempts: 0, .. }) => "none: nobody is called back".to_owned(),
        Some(settings) => {
            let v1::CallbackSettings {
                attempts,
                retry_after_ms,
                dial_ms,
                expires_after_ms,
                resume_within_ms,
            } = *settings;
            let resume = match resume_within_ms {
                0 => "no place is resumed".to_owned(),
                ms => format!("a place is resumed within {}", time(ms)),
            };
            format!(
                "{attempts} attempts, {} between them, {} to connect, within {} in all; {resume}",
                time(retry_after_ms),
                time(dial_ms),
                time(expires_after_ms)
            )
        }
    }
}

/// How one stands, in few words; empty: nobody is to be called back.
pub(super) fn standing(callback: Option<&v1::Callback>, now_us: u64) -> String {
    let Some(callback) = callback else { return String::new() };
    let whom = if callback.contact.is_empty() { "as it came" } else { callback.contact.as_str() };
    let tried = match callback.attempts {
        0 => String::new(),
        tried => format!(", tried {tried} times"),
    };
    let rests = callback.not_before_us.filter(|at| *at > now_us);
    let rests = rests.map(|at| format!(", not for {} s", (at - now_us).div_ceil(1_000_000)));
    format!("{whom}{tried}{}", rests.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        callback: Settings,
    }

    #[test]
    fn what_is_not_given_stays() {
        let given = |args: &[&str]| Only::try_parse_from(["ctl", "dom_1"].iter().chain(args));
        let over = |args: &[&str], present| given(args).expect("well formed").callback.over(present);
        let whole = over(&["--attempts", "3", "--expire", "4h"], None);
        let expected = v1::CallbackSettings {
            attempts: 3,
            retry_after_ms: 300_000,
            dial_ms: 30_000,
            expires_after_ms: 14_400_000,
            resume_within_ms: 0,
        };
        assert_eq!(whole, Ok(expected));
        let present = v1::CallbackSettings { retry_after_ms: 1_000, resume_within_ms: 9_000, ..expected };
        let changed = v1::CallbackSettings { attempts: 5, ..present };
        assert_eq!(over(&["--attempts", "5"], Some(present)), Ok(changed));
        let changed = v1::CallbackSettings { resume_within_ms: 0, ..present };
        assert_eq!(over(&["--resume", "0s"], Some(present)), Ok(changed));
        for few in [&["--attempts", "3"][..], &["--expire", "4h"], &["--resume", "9s"]] {
            assert!(over(few, None).unwrap_err().message.contains("give --attempts and --expire"), "{few:?}");
        }
        assert!(!given(&[]).expect("shows it").callback.changes());
        assert!(given(&["--attempts", "11", "--expire", "4h"]).is_err());
        assert!(given(&["--retry", "1m", "--none"]).is_err());
    }

    #[test]
    fn it_is_shown_in_words() {
        let settings = v1::CallbackSettings {
            attempts: 3,
            retry_after_ms: 300_000,
            dial_ms: 30_000,
            expires_after_ms: 3_600_000,
            resume_within_ms: 60_000,
        };
        assert_eq!(
            line(Some(&settings)),
            "3 attempts, 5m between them, 30s to connect, within 1h in all; a place is resumed within 1m"
        );
        assert!(line(None).starts_with("none"));
        let callback = v1::Callback {
            contact: "9".into(),
            attempts: 1,
            not_before_us: Some(3_500_000),
            ..Default::default()
        };
        assert_eq!(standing(Some(&callback), 1_000_000), "9, tried 1 times, not for 3 s");
        assert_eq!(standing(Some(&v1::Callback::default()), 0), "as it came");
        assert_eq!(standing(None, 0), "");
    }
}

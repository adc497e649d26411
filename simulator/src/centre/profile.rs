//! The profile of a centre, from TOML (docs/operate/load.md).

use anyhow::{Context, Result, anyhow, ensure};
use serde::{Deserialize, Deserializer};
use std::path::Path;
use std::time::Duration;

const SHIPPED: [(&str, &str); 6] = [
    ("small-centre", include_str!("../../profiles/small-centre.toml")),
    ("large-centre", include_str!("../../profiles/large-centre.toml")),
    ("huge-centre", include_str!("../../profiles/huge-centre.toml")),
    ("outage", include_str!("../../profiles/outage.toml")),
    ("shift-change", include_str!("../../profiles/shift-change.toml")),
    ("rollout", include_str!("../../profiles/rollout.toml")),
];

/// A centre and its load.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Profile {
    /// Time for which customers arrive.
    #[serde(deserialize_with = "duration")]
    pub duration: Duration,
    #[serde(default)]
    pub(super) arrivals: Arrivals,
    #[serde(default)]
    pub(super) conversations: Conversations,
    #[serde(default)]
    pub(super) changes: Changes,
    pub(super) queues: Queues,
    pub(super) staff: Staff,
    pub(super) mail: Option<Mail>,
}

/// New conversations a second.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Arrivals {
    pub(super) chat: f64,
    pub(super) app: f64,
    pub(super) sms: f64,
    pub(super) whatsapp: f64,
    pub(super) mail: f64,
    pub(super) call: f64,
}

impl Arrivals {
    pub(super) fn sum(&self) -> f64 {
        self.chat + self.app + self.sms + self.whatsapp + self.mail + self.call
    }
}

/// What agents do besides their conversations, each second and in the whole centre.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Changes {
    pub(super) statuses: f64,
    pub(super) sign_ins: f64,
    pub(super) reconnects: f64,
}

impl Changes {
    fn sum(&self) -> f64 {
        self.statuses + self.sign_ins + self.reconnects
    }
}

/// All times and counts are means.
#[derive(Debug, Clone, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Conversations {
    /// In a turn the customer writes, and the agent answers.
    pub(super) turns: u32,
    /// The share of turns in which the customer writes twice.
    pub(super) double_share: f64,
    /// The share of turns after which the case is pending until the customer writes again.
    pub(super) pending_share: f64,
    /// The share of turns after which the case is solved, and then reopened by the customer.
    pub(super) reopen_share: f64,
    #[serde(deserialize_with = "duration")]
    pub(super) customer_typing: Duration,
    #[serde(deserialize_with = "duration")]
    pub(super) agent_typing: Duration,
    #[serde(deserialize_with = "duration")]
    pub(super) wrap_up: Duration,
    /// The length of a call, from its answer.
    #[serde(deserialize_with = "duration")]
    pub(super) talk: Duration,
}

impl Default for Conversations {
    fn default() -> Self {
        let typing = Duration::from_secs(10);
        Self {
            turns: 4,
            double_share: 0.25,
            pending_share: 0.0,
            reopen_share: 0.0,
            customer_typing: typing,
            agent_typing: typing,
            wrap_up: typing,
            talk: Duration::from_secs(60),
        }
    }
}

/// The counts of queues, by the way on which their conversations reach an agent.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Queues {
    pub(super) offers: usize,
    pub(super) inbox: usize,
    pub(super) flow: usize,
    /// Conversations that wait in every agent's inbox, and that nobody takes.
    pub(super) backlog: usize,
}

impl Queues {
    pub(super) fn count(&self) -> usize {
        self.offers.saturating_add(self.inbox).saturating_add(self.flow)
    }
}

#[derive(Debug, Clone, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Staff {
    pub(super) agents: usize,
    pub(super) queues_each: usize,
    pub(super) conversations_each: usize,
    pub(super) supervisors: usize,
    /// The agents who keep the Cases screen open.
    pub(super) cases_screens: usize,
}

impl Default for Staff {
    fn default() -> Self {
        Self { agents: 0, queues_each: 3, conversations_each: 3, supervisors: 0, cases_screens: 0 }
    }
}

/// A real mailbox for the installation to read, in place of the generator's own. Its replies come to the generator.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Mail {
    pub(super) address: String,
    /// The server that takes mail for that address, as from the internet.
    pub(super) smtp_host: String,
    pub(super) smtp_port: u16,
    pub(super) imap_host: String,
    pub(super) imap_port: Option<u16>,
    /// A certificate authority of the IMAP server, as PEM.
    #[serde(default)]
    pub(super) authority: String,
}

fn duration<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Duration, D::Error> {
    let text = match toml::Value::deserialize(deserializer)? {
        toml::Value::String(text) => text,
        seconds => seconds.to_string(),
    };
    crate::duration::parse_or_seconds(&text).map_err(serde::de::Error::custom)
}

impl Profile {
    /// Reads a file, or a shipped profile by its name.
    ///
    /// # Errors
    /// The file cannot be read, or has a wrong value.
    pub fn read(path: &Path) -> Result<Self> {
        if let Some((_, text)) = SHIPPED.iter().find(|(name, _)| path == Path::new(name)) {
            return Self::parse(text);
        }
        let read = || {
            let names = SHIPPED.map(|(name, _)| name).join(", ");
            let bytes =
                std::fs::read(path).with_context(|| format!("give a TOML file, or one of {names}"))?;
            Self::parse(str::from_utf8(&bytes).context("save the profile as UTF-8")?)
        };
        read().with_context(|| path.display().to_string())
    }

    /// Whether a name is that of a shipped profile.
    #[must_use]
    pub fn is_shipped(name: &Path) -> bool {
        SHIPPED.iter().any(|(shipped, _)| name == Path::new(shipped))
    }

    /// Whether some of its customers write by SMS.
    #[must_use]
    pub fn has_sms(&self) -> bool {
        self.arrivals.sms > 0.0
    }

    /// Reads a profile's text.
    ///
    /// # Errors
    /// It has a wrong value.
    pub fn parse(text: &str) -> Result<Self> {
        let profile: Self = toml::from_str(text).map_err(|error| {
            let is_at_comma = error.span().is_some_and(|span| text.as_bytes().get(span.start) == Some(&b','));
            let hint = if is_at_comma { "write decimals with a point, and no commas in numbers" } else { "" };
            anyhow!("{error}{hint}")
        })?;
        profile.check()?;
        Ok(profile)
    }

    fn check(&self) -> Result<()> {
        let Self { arrivals, conversations, changes, queues, staff, .. } = self;
        let seconds = |time: Duration| time.as_secs_f64();
        for (field, value, least, most) in [
            ("duration, in seconds,", seconds(self.duration), 1.0, 604_800.0),
            ("arrivals.chat", arrivals.chat, 0.0, 10_000.0),
            ("arrivals.app", arrivals.app, 0.0, 10_000.0),
            ("arrivals.sms", arrivals.sms, 0.0, 10_000.0),
            ("arrivals.whatsapp", arrivals.whatsapp, 0.0, 10_000.0),
            ("arrivals.mail", arrivals.mail, 0.0, 10_000.0),
            ("arrivals.call", arrivals.call, 0.0, 1_000.0),
            ("changes.statuses", changes.statuses, 0.0, 1_000.0),
            ("changes.sign_ins", changes.sign_ins, 0.0, 1_000.0),
            ("changes.reconnects", changes.reconnects, 0.0, 1_000.0),
            ("the sum of arrivals and changes", arrivals.sum() + changes.sum(), 0.001, 10_000.0),
            ("conversations.turns", conversations.turns.into(), 1.0, 15.0),
            ("conversations.double_share", conversations.double_share, 0.0, 1.0),
            ("conversations.pending_share", conversations.pending_share, 0.0, 1.0),
            (
                "conversations.reopen_share",
                conversations.reopen_share,
                0.0,
                1.0 - conversations.pending_share,
            ),
            (
                "conversations.customer_typing, in seconds,",
                seconds(conversations.customer_typing),
                0.0,
                300.0,
            ),
            ("conversations.agent_typing, in seconds,", seconds(conversations.agent_typing), 0.0, 300.0),
            ("conversations.wrap_up, in seconds,", seconds(conversations.wrap_up), 0.0, 300.0),
            ("conversations.talk, in seconds,", seconds(conversations.talk), 0.0, 3_600.0),
            ("the sum of queues.offers, inbox and flow", queues.count() as f64, 1.0, 500.0),
            ("queues.backlog", queues.backlog as f64, 0.0, 100_000.0),
            ("staff.agents", staff.agents as f64, 1.0, 100_000.0),
            ("staff.queues_each", staff.queues_each as f64, 1.0, 60.0),
            ("staff.conversations_each", staff.conversations_each as f64, 1.0, 20.0),
            ("staff.supervisors", staff.supervisors as f64, 0.0, 2_000.0),
        ] {
            ensure!((least..=most).contains(&value), "{field} is {value}: it must be from {least} to {most}");
        }
        ensure!(staff.cases_screens <= staff.agents, "staff.cases_screens must not exceed staff.agents");
        ensure!(
            staff.agents * staff.queues_each >= queues.count(),
            "some queues have no agent: raise staff.agents or staff.queues_each"
        );
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEAST: &str = "duration = 30\n[arrivals]\napp = 1\n[queues]\noffers = 2\n[staff]\nagents = 2\n";

    #[test]
    fn shipped_profiles_are_valid() {
        for (name, _) in SHIPPED {
            Profile::read(Path::new(name)).expect(name);
        }
    }

    #[test]
    fn the_huge_centre_has_500_messages_a_second_and_room_for_them() {
        let Profile { arrivals, conversations: habits, queues, staff, .. } =
            Profile::read(Path::new("huge-centre")).unwrap();
        let (turns, flow_share) = (f64::from(habits.turns), queues.flow as f64 / queues.count() as f64);
        let messages_each = turns * (2.0 + habits.double_share) + flow_share;
        let messages = (arrivals.sum() - arrivals.mail - arrivals.call) * messages_each + arrivals.mail * 2.0;
        assert!((500.0..510.0).contains(&messages), "{messages}");
        let length = (habits.customer_typing + habits.agent_typing) * habits.turns + habits.wrap_up;
        assert!(
            arrivals.sum() * length.as_secs_f64() < 0.7 * (staff.agents * staff.conversations_each) as f64
        );
    }

    #[test]
    fn a_profile_is_read_as_editors_save_it() {
        for text in
            [format!("\u{feff}{LEAST}"), LEAST.replace('\n', "\r\n"), LEAST.replace("30", "\" 30 s\"")]
        {
            assert_eq!(Profile::parse(&text).expect(&text).duration, Duration::from_secs(30));
        }
    }

    #[test]
    fn a_wrong_value_is_named() {
        for (right, wrong, words) in [
            ("30", "\"soon\"", "it looks like 500ms"),
            ("30", "0", "duration, in seconds, is 0"),
            ("app = 1", "app = -1", "arrivals.app is -1"),
            ("app = 1", "app = 1,5", "write decimals with a point"),
            ("app = 1", "app = nan", "arrivals.app is NaN"),
            ("app = 1", "", "the sum of arrivals"),
            ("app = 1", "fax = 1", "unknown field `fax`"),
            ("app = 1", "whatsapp = -1", "arrivals.whatsapp is -1"),
            ("app = 1", "app = 1\n[changes]\nstatuses = -1", "changes.statuses is -1"),
            ("agents = 2", "agents = 2\ncases_screens = 3", "must not exceed staff.agents"),
            ("offers = 2", "offers = 7", "some queues have no agent"),
            ("agents = 2", "", "staff.agents is 0"),
        ] {
            let error = Profile::parse(&LEAST.replace(right, wrong)).expect_err(wrong).to_string();
            assert!(error.contains(words), "{wrong}: {error}");
        }
    }
}

//! `ctl handling`: shows or sets how a domain handles accepted contacts.

use super::client::Client;
use super::output::{Output, table};
use super::settings::{channel, from_file, millis};
use super::{get, partial_update};
use clap::ValueEnum;
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl handling dom_1
  centralita ctl handling dom_1 --connect-timeout voice=10s
  centralita ctl handling dom_1 --awaiting-customer-weight email=0 --wrap-up-extension 5m
  centralita ctl handling dom_1 --connect-timeout voice=none    # accepted in one step again
  centralita ctl handling dom_1 --clear=awaiting-customer-weight
  centralita ctl --json handling dom_1 > handling.json
  centralita ctl handling dom_2 --file handling.json
  centralita ctl handling dom_1 --none

With a connect timeout an accept has two steps: the agent accepts, then the desk reports the
connection. No connection in time is a miss.
Omitted settings are unchanged. Work in progress keeps its settings.";

/// A part of a domain's handling.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// All connect timeouts.
    #[value(name = "connect-timeout", alias = "connect")]
    Connect,
    /// All awaiting-customer weights.
    #[value(name = "awaiting-customer-weight", alias = "idle")]
    Idle,
    /// The wrap-up extension.
    #[value(name = "wrap-up-extension", alias = "extend")]
    Extend,
}

/// Shows a domain's handling, or changes it.
#[derive(Debug, clap::Args)]
pub(super) struct Handling {
    /// Domain id, for example dom_1.
    domain: String,
    /// Time to connect after an accept: 1 s to 5 min, or none. Repeatable.
    #[arg(long = "connect-timeout", visible_alias = "connect", value_name = "CHANNEL=TIME", value_parser = within)]
    connect: Vec<(i32, Option<u64>)>,
    /// Weight of a conversation that awaits its customer: 0 to 100, or none. Repeatable.
    #[arg(long = "awaiting-customer-weight", visible_alias = "idle", value_name = "CHANNEL=POINTS", value_parser = points)]
    idle: Vec<(i32, Option<u32>)>,
    /// Limit of a wrap-up's total extension: up to 4 h.
    #[arg(long = "wrap-up-extension", visible_alias = "extend", value_name = "TIME", value_parser = millis)]
    extend: Option<u64>,
    /// First remove all settings, or this part. Repeatable.
    #[arg(long, value_name = "PART", num_args = 0..=1, require_equals = true)]
    clear: Option<Vec<Part>>,
    /// All settings as JSON, as `ctl --json handling` prints them.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["connect", "idle", "extend", "clear"])]
    file: Option<PathBuf>,
    /// Remove all settings.
    #[arg(long, conflicts_with_all = ["connect", "idle", "extend", "clear", "file"])]
    none: bool,
}

fn pair(text: &str) -> Result<(i32, &str), String> {
    let (name, value) = text.split_once('=').ok_or_else(|| format!("'{text}' should look like voice=..."))?;
    Ok((channel(name)?.into(), value))
}

/// Takes a channel's value away.
const NONE: &str = "none";

fn within(text: &str) -> Result<(i32, Option<u64>), String> {
    let (channel, time) = pair(text)?;
    Ok((channel, if time == NONE { None } else { Some(millis(time)?) }))
}

fn points(text: &str) -> Result<(i32, Option<u32>), String> {
    let (channel, points) = pair(text)?;
    if points == NONE {
        return Ok((channel, None));
    }
    let read = points.parse().map_err(|_| format!("'{points}' is not a number of points: use 0 to 100"))?;
    Ok((channel, Some(read)))
}

impl Handling {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        if !self.changes() {
            let handling = get::domain(client, &self.domain).await?.handling.unwrap_or_default();
            return out.print("Handling", &handling, |handling| shown(&self.domain, handling));
        }
        let all = from_file("Handling", self.file.as_deref())?;
        let done = partial_update::change(|| async {
            let found = get::domain(client, &self.domain).await?;
            let present = found.handling.unwrap_or_default();
            let request = v1::SetHandlingRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: self.domain.clone(),
                handling: Some(all.clone().map_or_else(|| self.over(present), Ok)?),
            };
            let call = || async { AdminClient::new(client.channel()).set_handling(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }

    /// Whether it is to be changed, not shown.
    fn changes(&self) -> bool {
        let given = !self.connect.is_empty() || !self.idle.is_empty() || self.extend.is_some();
        given || self.clear.is_some() || self.file.is_some() || self.none
    }

    /// The present handling with what is given in place of it.
    fn over(&self, mut present: v1::Handling) -> Result<v1::Handling, Failure> {
        once("--connect-timeout", self.connect.iter().map(|(channel, _)| *channel))?;
        once("--awaiting-customer-weight", self.idle.iter().map(|(channel, _)| *channel))?;
        let clears = |part| match self.clear.as_deref() {
            None => self.none,
            Some(parts) => parts.is_empty() || parts.contains(&part),
        };
        if clears(Part::Extend) {
            present.extend_max_ms = 0;
        }
        let mut channels: BTreeMap<i32, v1::ChannelHandling> = BTreeMap::new();
        for one in present.channels {
            let connect_ms = one.connect_ms.filter(|_| !clears(Part::Connect));
            let idle_weight = one.idle_weight.filter(|_| !clears(Part::Idle));
            channels.insert(one.channel, v1::ChannelHandling { connect_ms, idle_weight, ..one });
        }
        for (channel, connect_ms) in &self.connect {
            channels.entry(*channel).or_default().connect_ms = *connect_ms;
        }
        for (channel, idle_weight) in &self.idle {
            channels.entry(*channel).or_default().idle_weight = *idle_weight;
        }
        channels.retain(|_, one| one.connect_ms.is_some() || one.idle_weight.is_some());
        let channels = channels.into_iter().map(|(channel, one)| v1::ChannelHandling { channel, ..one });
        let extend_max_ms = self.extend.unwrap_or(present.extend_max_ms);
        Ok(v1::Handling { channels: channels.collect(), extend_max_ms })
    }
}

/// Refuses a flag that names a channel twice.
fn once(flag: &str, channels: impl Iterator<Item = i32>) -> Result<(), Failure> {
    let mut seen = BTreeSet::new();
    for channel in channels {
        if !seen.insert(channel) {
            return Err(Failure::new(Kind::Config, format!("{flag} names a channel twice"))
                .remedy("name each channel once"));
        }
    }
    Ok(())
}

/// A domain's handling as a table.
fn shown(domain: &str, handling: &v1::Handling) -> String {
    if *handling == v1::Handling::default() {
        return format!(
            "{domain} has no handling of its own: who accepts has it, and wrap-ups end in their time"
        );
    }
    let mut table = table(["CHANNEL", "CONNECT WITHIN", "WEIGHT WHILE IDLE"]);
    table.add_rows(handling.channels.iter().map(|one| {
        [
            super::output::channel(one.channel),
            one.connect_ms.map(time).unwrap_or_default(),
            one.idle_weight.map(|points| points.to_string()).unwrap_or_default(),
        ]
    }));
    format!("{table}\nwrap-ups may be extended by {}", time(handling.extend_max_ms))
}

fn time(ms: u64) -> String {
    if ms.is_multiple_of(1_000) { format!("{}s", ms / 1_000) } else { format!("{ms}ms") }
}

/// All of it in one line; none: `none`.
pub(super) fn line(handling: Option<&v1::Handling>) -> String {
    let Some(handling) = handling else { return "none".to_owned() };
    let mut parts = Vec::new();
    for one in &handling.channels {
        let name = super::output::channel(one.channel);
        parts.extend(one.connect_ms.map(|ms| format!("connect {name}={}", time(ms))));
        parts.extend(one.idle_weight.map(|points| format!("idle {name}={points}")));
    }
    if handling.extend_max_ms > 0 {
        parts.push(format!("extend {}", time(handling.extend_max_ms)));
    }
    parts.join("; ")
}

#[cfg(test)]
mod tests {
    use super::super::json::{from_json, to_json};
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        handling: Handling,
    }

    fn given(args: &[&str]) -> Result<Handling, String> {
        let args = ["ctl", "dom_1"].iter().chain(args);
        Only::try_parse_from(args).map(|only| only.handling).map_err(|error| error.to_string())
    }

    #[test]
    fn what_is_wrong_is_said() {
        assert!(!given(&[]).expect("fine").changes());
        for (args, said) in [
            (["--connect", "fax=10s"], "fax"),
            (["--connect", "voice"], "should look like voice="),
            (["--connect", "voice=soon"], "soon"),
            (["--idle", "email=few"], "'few' is not a number of points"),
        ] {
            let error = given(&args).expect_err("wrong");
            assert!(error.contains(said), "{error}");
        }
        let twice =
            given(&["--idle", "email=1", "--idle", "email=2"]).expect("parsed").over(v1::Handling::default());
        assert!(
            twice.expect_err("twice").message.contains("--awaiting-customer-weight names a channel twice")
        );
    }

    #[test]
    fn all_of_it_is_shown_and_its_json_can_be_given_back() {
        let args = ["--connect", "voice=10s", "--idle", "voice=0", "--idle", "email=5", "--extend", "5m"];
        let over = |args: &[&str], present: &v1::Handling| {
            given(args).expect("well formed").over(present.clone()).expect("well formed")
        };
        let handling = over(&args, &v1::Handling::default());
        let said = shown("dom_1", &handling);
        assert!(said.contains("10s") && said.contains("extended by 300s"), "{said}");
        assert_eq!(line(Some(&handling)), "connect voice=10s; idle voice=0; idle email=5; extend 300s");
        assert_eq!(line(None), "none");
        assert!(shown("dom_1", &v1::Handling::default()).contains("no handling of its own"));
        let json = to_json("Handling", &handling).expect("known");
        assert_eq!(from_json::<v1::Handling>("Handling", &json.to_string()), Ok(handling.clone()));
        for (args, left) in [
            (&["--none"][..], ""),
            (&["--clear"], ""),
            (&["--extend", "1m"], "connect voice=10s; idle voice=0; idle email=5; extend 60s"),
            (&["--connect", "voice=3s"], "connect voice=3s; idle voice=0; idle email=5; extend 300s"),
            (&["--connect", "voice=none"], "idle voice=0; idle email=5; extend 300s"),
            (&["--idle", "email=none"], "connect voice=10s; idle voice=0; extend 300s"),
            (&["--clear=idle", "--clear=extend"], "connect voice=10s"),
            (&["--clear", "--idle", "chat=3"], "idle chat=3"),
        ] {
            assert_eq!(line(Some(&over(args, &handling))), left, "{args:?}");
        }
    }
}

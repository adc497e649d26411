//! `ctl channel-rules`: shows or sets which channels are blocked while an agent works on others.

mod words;

pub(super) use words::line;

use super::client::Client;
use super::output::{Output, table};
use super::settings::from_file;
use super::{get, partial_update};
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::admin_client::AdminClient;
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl channel-rules dom_1
  centralita ctl channel-rules dom_1 --rule 'block chat,sms during voice' \\
      --rule 'allow sms during voice'
  centralita ctl channel-rules dom_1 --add-rule 'block chat during chat'
  centralita ctl --json channel-rules dom_1 > rules.json
  centralita ctl channel-rules dom_2 --file rules.json
  centralita ctl channel-rules dom_1 --none

A rule is block CHANNELS during CHANNELS, or allow CHANNELS during CHANNELS: names separated by
commas, or all. The first channels are blocked or allowed while an agent has an offer, a contact
or a wrap-up that holds points on one of the second. The last matching rule decides; the default
is allow. A channel may block itself.
Current contacts and offers are not affected.";

/// Shows a domain's rules between channels, or changes them.
#[derive(Debug, clap::Args)]
pub(super) struct ChannelRules {
    /// Domain id, for example dom_1.
    domain: String,
    /// Replace all rules; the last matching rule decides. Repeatable.
    #[arg(long = "rule", value_name = "RULE")]
    rules: Vec<String>,
    /// Append a rule. Repeatable.
    #[arg(long, value_name = "RULE", conflicts_with = "rules")]
    add_rule: Vec<String>,
    /// Rules as JSON, as `ctl --json channel-rules` prints them.
    #[arg(long, value_name = "FILE", conflicts_with_all = ["rules", "add_rule"])]
    file: Option<PathBuf>,
    /// Remove all rules.
    #[arg(long, conflicts_with_all = ["rules", "add_rule", "file"])]
    none: bool,
}

impl ChannelRules {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        if !self.changes() {
            let rules = get::domain(client, &self.domain).await?.channel_rules.unwrap_or_default();
            return out.print("ChannelRules", &rules, |rules| shown(&self.domain, rules));
        }
        let all = from_file("ChannelRules", self.file.as_deref())?;
        // What is wrong with the rules does not need a node to say so.
        self.over(v1::ChannelRules::default())?;
        let done = partial_update::change(|| async {
            let found = get::domain(client, &self.domain).await?;
            let present = found.channel_rules.unwrap_or_default();
            let request = v1::SetChannelRulesRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                domain: self.domain.clone(),
                rules: Some(all.clone().map_or_else(|| self.over(present), Ok)?),
            };
            let call =
                || async { AdminClient::new(client.channel()).set_channel_rules(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }

    /// Whether they are to be changed, not shown.
    fn changes(&self) -> bool {
        !self.rules.is_empty() || !self.add_rule.is_empty() || self.file.is_some() || self.none
    }

    /// The present rules with what is given in place of them or after them.
    fn over(&self, present: v1::ChannelRules) -> Result<v1::ChannelRules, Failure> {
        let rule = |(place, text): (usize, &String)| {
            words::rule(text).map_err(|bad| {
                Failure::new(Kind::Config, format!("rule {} ('{text}'): {bad}", place + 1))
                    .remedy("`centralita ctl channel-rules --help` describes the rule syntax")
            })
        };
        let given = self.rules.iter().chain(&self.add_rule).enumerate();
        let given: Vec<v1::ChannelRule> = given.map(rule).collect::<Result<_, _>>()?;
        let mut rules = if self.add_rule.is_empty() { Vec::new() } else { present.rules };
        // The last one decides: what is there already moves to the end.
        rules.retain(|rule| !given.contains(rule));
        rules.extend(given);
        Ok(v1::ChannelRules { rules })
    }
}

/// A domain's rules as a table.
fn shown(domain: &str, rules: &v1::ChannelRules) -> String {
    if rules.rules.is_empty() {
        return format!("{domain} has no rules between channels: everything is allowed");
    }
    let mut table = table(["RULE", "SAYS"]);
    let numbered = rules.rules.iter().zip(1..);
    table.add_rows(numbered.map(|(rule, number): (_, u32)| [number.to_string(), words::written(rule)]));
    table.to_string()
}

#[cfg(test)]
mod tests {
    use super::super::json::{from_json, to_json};
    use super::*;

    fn given(rules: &[&str]) -> ChannelRules {
        let rules = rules.iter().map(ToString::to_string).collect();
        ChannelRules { domain: "dom_1".into(), rules, add_rule: Vec::new(), file: None, none: false }
    }

    #[test]
    fn which_rule_is_wrong_is_said() {
        assert!(!given(&[]).changes());
        let present = v1::ChannelRules::default;
        let wanted = given(&["block chat during voice", "allow fax during voice"]).over(present());
        let failure = wanted.expect_err("no such channel");
        let said = "rule 2 ('allow fax during voice'): before `during`: 'fax' is not a channel";
        assert!(failure.message.starts_with(said), "{failure}");
        let none = ChannelRules { none: true, ..given(&[]) };
        let some = given(&["block chat during voice"]).over(present()).expect("well formed");
        assert!(none.changes());
        assert_eq!(none.over(some), Ok(present()));
    }

    #[test]
    fn all_of_it_is_shown_and_its_json_can_be_given_back() {
        let all = ["block chat,sms during voice", "allow sms during voice"];
        let rules = given(&all).over(v1::ChannelRules::default()).expect("well formed");
        let said = shown("dom_1", &rules);
        assert!(all.iter().all(|rule| said.contains(rule)), "{said}");
        assert!(shown("dom_1", &v1::ChannelRules::default()).contains("no rules between channels"));
        let json = to_json("ChannelRules", &rules).expect("known");
        assert_eq!(from_json::<v1::ChannelRules>("ChannelRules", &json.to_string()), Ok(rules.clone()));
        let add = |rule: &str| ChannelRules { add_rule: vec![rule.to_owned()], ..given(&[]) };
        let more = add("block chat during chat").over(rules.clone()).expect("well formed");
        assert_eq!(line(Some(&more)), format!("{}; {}; block chat during chat", all[0], all[1]));
        let moved = add(all[0]).over(rules).expect("well formed");
        assert_eq!(line(Some(&moved)), format!("{}; {}", all[1], all[0]));
    }
}

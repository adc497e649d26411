//! `ctl policy`: a queue's waiting rules, service target and service level.

mod parse;
mod words;

pub(super) use words::{level, standing, under};

use super::client::Client;
use super::output::{Output, facts, note, seconds, table};
use super::settings::from_file;
use super::{get, partial_update, queue_name};
use clap::ValueEnum;
use node::failure::{Failure, Kind};
use proto::v1;
use proto::v1::rule::Then;
use proto::v1::supervisor_client::SupervisorClient;
use std::path::PathBuf;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl policy queue_1_1
  centralita ctl policy queue_1_1 --service '80% in 20s' \\
      --rule '0s when open < 1 then close \"we are closed\"' \\
      --rule '0s when signed_on < 1 then move queue_1_2' \\
      --rule '20s when position >= 3 and free of queue_1_3 >= 1 then add queue_1_3' \\
      --rule '60s then priority 9' \\
      --rule '90s then ask anybody' \\
      --rule '10m when available < 1 then close \"nobody is free\"'
  centralita ctl policy queue_1_1 --service '90% in 15s'          # its rules stay
  centralita ctl policy queue_1_1 --add-rule '30s then priority 5'
  centralita ctl policy queue_1_1 --clear=service
  centralita ctl --json policy queue_1_1 | jq .policy > policy.json
  centralita ctl policy queue_1_2 --file policy.json
  centralita ctl policy queue_1_1 --none

A rule is AFTER [when CONDITION [and CONDITION]...] then ACTION. It is decided once, this long after
the conversation began to wait in the queue:
  AFTER      0s (on entering), 500ms, 20s, 2m, 1h; no rule is earlier than the one before it
  CONDITION  MEASURE [of QUEUE] < N, or >= N; the measures are
               signed_on      agents of the queue with a live session
               available      signed-on agents who take offers
               waiting        conversations in the queue, this one not counted
               position       this conversation's place in the line, from 1
               service_level  percent of the last 15 minutes
               free           1 if an agent of the queue has room for this conversation now, else 0
               open           1 while its opening hours last (always without any), else 0
  ACTION     priority N | add QUEUE | move QUEUE | inbox | send TOUCHPOINT | close \"REASON\" | callback
             ask SKILL=LEVEL... | ask anybody | ask CRITERIA (JSON): new agent criteria
QUEUE is an id or a name; put a name of several words in double quotes.
Omitted parts are unchanged. Waiting conversations keep their version of the policy.";

/// A part of a policy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Part {
    /// All rules.
    Rules,
    /// The service target.
    Service,
}

/// Shows a queue's policy and service level, or changes the policy.
#[derive(Debug, clap::Args)]
pub(super) struct Policy {
    /// Queue id or name.
    queue: String,
    /// Replace all rules; give them in the order of their times. Repeatable.
    #[arg(long = "rule", value_name = "RULE")]
    rules: Vec<String>,
    /// Add a rule at its time. Repeatable.
    #[arg(long, value_name = "RULE", conflicts_with = "rules")]
    add_rule: Vec<String>,
    /// Service target, for example '80% in 20s'.
    #[arg(long, value_name = "N% in TIME")]
    service: Option<String>,
    /// First remove the whole policy, or this part. Repeatable.
    #[arg(long, value_name = "PART", num_args = 0..=1, require_equals = true)]
    clear: Option<Vec<Part>>,
    /// A whole policy as JSON, as `ctl --json policy` prints it under "policy".
    #[arg(long, value_name = "FILE", conflicts_with_all = ["rules", "add_rule", "service", "clear"])]
    file: Option<PathBuf>,
    /// Remove the policy.
    #[arg(long, conflicts_with_all = ["rules", "add_rule", "service", "clear", "file"])]
    none: bool,
}

impl Policy {
    pub(super) async fn run(
        mut self,
        client: &Client,
        out: Output,
        supervisor: String,
    ) -> Result<(), Failure> {
        queue_name::resolve(client, &mut self.queue).await?;
        if !self.changes() {
            let queue = get::queue(client, &self.queue).await?;
            let state = queue.policy.unwrap_or_default();
            return out.print("PolicyState", &state, |state| shown(&self.queue, state));
        }
        let all = from_file("Policy", self.file.as_deref())?;
        // What is wrong with the rules does not need a node to say so.
        self.over(v1::Policy::default())?;
        self.resolve_names(client).await?;
        let (done, policy) = partial_update::change(|| async {
            let found = get::queue(client, &self.queue).await?;
            let present = found.policy.and_then(|state| state.policy).unwrap_or_default();
            let policy = all.clone().map_or_else(|| self.over(present), Ok)?;
            let request = v1::SetPolicyRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                queue: self.queue.clone(),
                policy: Some(policy.clone()),
            };
            let call = || async { SupervisorClient::new(client.channel()).set_policy(request.clone()).await };
            Ok((client.call(call).await?, policy))
        })
        .await?;
        if policy.rules.iter().any(|rule| matches!(rule.then, Some(Then::CallBack(_)))) {
            let domain = get::domain_of(&self.queue);
            // What was set is set, whether this can be said or not.
            if get::domain(client, &domain).await.is_ok_and(|found| found.callback.is_none()) {
                note(format_args!(
                    "note: callbacks are disabled in {domain}, so the rule with `callback` does nothing: \
                     `centralita ctl callback settings {domain} --attempts 3 --expire 4h` enables it"
                ));
            }
        }
        out.done(&done)
    }

    /// Rewrites the given rules with ids in place of queues' names, so that they compare with the present rules.
    async fn resolve_names(&mut self, client: &Client) -> Result<(), Failure> {
        let domain = get::domain_of(&self.queue);
        for text in self.rules.iter_mut().chain(&mut self.add_rule) {
            let typed = parse::rule(text).map_err(|bad| wrong(text, &bad))?;
            let mut rule = typed.clone();
            let mut queues: Vec<_> = rule.when.iter_mut().map(|condition| &mut condition.of).collect();
            if let Some(Then::AddQueue(queue) | Then::MoveTo(queue)) = &mut rule.then {
                queues.push(queue);
            }
            queue_name::resolve_in(client, &domain, queues).await?;
            if rule != typed {
                *text = words::rule(&rule);
            }
        }
        Ok(())
    }

    /// Whether it is to be changed, not shown.
    fn changes(&self) -> bool {
        let given = !self.rules.is_empty() || !self.add_rule.is_empty() || self.service.is_some();
        given || self.clear.is_some() || self.file.is_some() || self.none
    }

    /// The present policy with what is given in place of it.
    fn over(&self, mut present: v1::Policy) -> Result<v1::Policy, Failure> {
        let rule = |(place, text): (usize, &String)| {
            parse::rule(text).map_err(|bad| wrong(&format!("rule {} ('{text}')", place + 1), &bad))
        };
        let target = |text: &String| parse::target(text).map_err(|bad| wrong("--service", &bad));
        let clears = |part| match self.clear.as_deref() {
            None => self.none,
            Some(parts) => parts.is_empty() || parts.contains(&part),
        };
        if clears(Part::Rules) || !self.rules.is_empty() {
            present.rules = self.rules.iter().enumerate().map(rule).collect::<Result<_, _>>()?;
        }
        for added in self.add_rule.iter().enumerate().map(rule) {
            let added = added?;
            if !present.rules.contains(&added) {
                let place = present.rules.partition_point(|rule| rule.after_ms <= added.after_ms);
                present.rules.insert(place, added);
            }
        }
        let kept = present.target.filter(|_| !clears(Part::Service));
        Ok(v1::Policy { target: self.service.as_ref().map(target).transpose()?.or(kept), ..present })
    }
}

fn wrong(what: &str, bad: &str) -> Failure {
    Failure::new(Kind::Config, format!("{what}: {bad}"))
        .remedy("`centralita ctl policy --help` describes the rule syntax")
}

/// A queue's policy as tables.
fn shown(queue: &str, state: &v1::PolicyState) -> String {
    if state.number == 0 {
        return format!("{queue} has no policy, and never had one");
    }
    let policy = state.policy.clone().unwrap_or_default();
    let number = match (policy.rules.is_empty(), policy.target) {
        (true, None) => format!("none (taken away by change {})", state.number),
        _ => state.number.to_string(),
    };
    let older: Vec<String> = state.older.iter().map(ToString::to_string).collect();
    let older = if older.is_empty() { "none".to_owned() } else { older.join(", ") };
    let target = policy.target.map_or_else(|| "not measured".to_owned(), words::target);
    let facts = facts([
        ("queue", queue.to_owned()),
        ("policy", number),
        ("service", target),
        ("older in use", older),
    ]);
    let mut parts = vec![facts.to_string()];
    if !policy.rules.is_empty() {
        let mut rules = table(["RULE", "SAYS"]);
        let numbered = policy.rules.iter().zip(1..);
        rules.add_rows(numbered.map(|(rule, number): (_, u32)| [number.to_string(), words::rule(rule)]));
        parts.push(rules.to_string());
    }
    if !state.service.is_empty() {
        parts.push(service(&state.service).to_string());
    }
    parts.join("\n\n")
}

fn service(service: &[v1::Service]) -> comfy_table::Table {
    let mut table = table(["LAST", "ANSWERED", "IN TIME", "SERVICE", "ABANDONED", "OVERFLOWED", "MEAN WAIT"]);
    table.add_rows(service.iter().map(|one| {
        [
            format!("{} min", one.minutes),
            one.answered.to_string(),
            one.within.to_string(),
            words::percent(one),
            one.abandoned.to_string(),
            one.overflowed.to_string(),
            one.mean_wait_ms.map_or_else(|| "-".to_owned(), |ms| seconds(ms.saturating_mul(1_000))),
        ]
    }));
    table
}

#[cfg(test)]
mod tests {
    use super::super::json::{from_json, to_json};
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        policy: Policy,
    }

    fn given(rules: &[&str], service: Option<&str>) -> Policy {
        Policy {
            queue: "queue_1_1".into(),
            rules: rules.iter().map(ToString::to_string).collect(),
            add_rule: Vec::new(),
            service: service.map(ToOwned::to_owned),
            clear: None,
            file: None,
            none: false,
        }
    }

    #[test]
    fn which_rule_is_wrong_is_said() {
        assert!(!given(&[], None).changes());
        let none = v1::Policy::default;
        let wanted = given(&["0s then inbox", "20s then inbox now"], Some("80% in 20s")).over(none());
        let failure = wanted.expect_err("too much");
        assert!(failure.message.starts_with("rule 2 ('20s then inbox now'): its action: 'now'"), "{failure}");
        let failure = given(&[], Some("80%")).over(none()).expect_err("half of it");
        assert!(failure.message.starts_with("--service: `in` is missing"), "{failure}");
    }

    #[test]
    fn what_is_not_given_stays() {
        let rules = ["0s when open < 1 then inbox", "1m then priority 9"];
        let present = given(&rules, Some("80% in 20s")).over(v1::Policy::default()).expect("well formed");
        let early = "20s then priority 5";
        for (args, left, service) in [
            (&["--service", "90% in 15s"][..], &rules[..], Some("90% in 15s")),
            (&["--rule", early], &[early], Some("80% in 20s")),
            (&["--add-rule", early], &[rules[0], early, rules[1]], Some("80% in 20s")),
            (&["--add-rule", rules[0]], &rules, Some("80% in 20s")),
            (&["--clear=service"], &rules, None),
            (&["--clear=rules"], &[], Some("80% in 20s")),
            (&["--clear=rules", "--add-rule", early], &[early], Some("80% in 20s")),
            (&["--clear", "--service", "1% in 1s"], &[], Some("1% in 1s")),
            (&["--clear"], &[], None),
            (&["--none"], &[], None),
        ] {
            let args_given = ["ctl", "queue_1_1"].iter().chain(args);
            let policy = Only::try_parse_from(args_given).expect("well formed").policy;
            let changed = policy.over(present.clone()).expect("well formed");
            let now: Vec<String> = changed.rules.iter().map(words::rule).collect();
            assert_eq!(now, left, "{args:?}");
            assert_eq!(changed.target.map(words::target).as_deref(), service, "{args:?}");
        }
    }

    #[test]
    fn all_of_it_is_shown_and_its_json_can_be_given_back() {
        let rules = ["0s when signed_on < 1 then move queue_1_2", "2m then close \"late\""];
        let policy = given(&rules, Some("80% in 20s")).over(v1::Policy::default()).expect("well formed");
        let measured = v1::Service {
            minutes: 15,
            answered: 3,
            within: 2,
            abandoned: 1,
            overflowed: 4,
            percent: Some(50),
            mean_wait_ms: Some(20_500),
        };
        let state = v1::PolicyState {
            number: 3,
            policy: Some(policy.clone()),
            older: vec![1, 2],
            service: vec![v1::Service { minutes: 5, ..Default::default() }, measured],
        };
        let said = shown("queue_1_1", &state);
        for wanted in [
            rules[0],
            rules[1],
            "80% in 20s",
            "1, 2",
            "5 min   0         0        -        0          0           -",
            "15 min  3         2        50%      1          4           20.5 s",
        ] {
            assert!(said.contains(wanted), "{wanted}:\n{said}");
        }
        assert!(shown("queue_1_1", &v1::PolicyState::default()).contains("never had one"));
        let json = to_json("PolicyState", &state).expect("known");
        assert_eq!(from_json::<v1::Policy>("Policy", &json["policy"].to_string()), Ok(policy));
    }
}

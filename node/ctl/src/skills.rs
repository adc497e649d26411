//! `ctl skills`: shows or sets an agent's skills.

use super::client::Client;
use super::output::{Output, table};
use super::{get, partial_update};
use node::failure::Failure;
use proto::v1;
use proto::v1::agent_desk_client::AgentDeskClient;
use proto::v1::supervisor_client::SupervisorClient;

pub(super) const EXAMPLES: &str = "\
Examples:
  centralita ctl skills agent_1_1
  centralita ctl skills agent_1_1 es=90 billing=50
  centralita ctl skills agent_1_1 --clear=billing
  centralita ctl skills agent_1_1 --clear es=90      # keep only this skill
  centralita ctl skills agent_1_1 --clear

A skill is a name at a level from 1 to 100; languages are skills. Omitted skills are unchanged.
Conversations ask for skills with criteria: see Criteria in types.proto.";

/// Shows an agent's skills, or changes them.
#[derive(Debug, clap::Args)]
pub(super) struct Skills {
    /// Agent id, for example agent_1_1.
    agent: String,
    /// Skills to set, each with its level.
    #[arg(value_name = "NAME=LEVEL", value_parser = skill)]
    skills: Vec<v1::Skill>,
    /// First remove all skills, or this one. Repeatable.
    #[arg(long, value_name = "NAME", num_args = 0..=1, require_equals = true)]
    clear: Option<Vec<String>>,
}

/// A skill with its level, as it is given.
pub(super) fn skill(text: &str) -> Result<v1::Skill, String> {
    let example = || format!("'{text}' is no skill with a level: give for example es=90");
    let (name, level) = text.rsplit_once('=').ok_or_else(example)?;
    let level = level.parse().map_err(|_| example())?;
    Ok(v1::Skill { name: name.to_owned(), level })
}

/// Skills as they are given.
pub(super) fn text(skills: &[v1::Skill]) -> String {
    let each = skills.iter().map(|skill| format!("{}={}", skill.name, skill.level));
    each.collect::<Vec<_>>().join(", ")
}

impl Skills {
    pub(super) async fn run(self, client: &Client, out: Output, supervisor: String) -> Result<(), Failure> {
        let Self { agent, skills, clear } = self;
        if skills.is_empty() && clear.is_none() {
            let request = v1::GetDeskRequest { agent };
            let desk = || async { AgentDeskClient::new(client.channel()).get_desk(request.clone()).await };
            let agent = client.call(desk).await?.agent.unwrap_or_default();
            return out.print("Agent", &agent, |agent| {
                let mut table = table(["SKILL", "LEVEL"]);
                table.add_rows(agent.skills.iter().map(|one| [one.name.clone(), one.level.to_string()]));
                table
            });
        }
        let done = partial_update::change(|| async {
            let found = get::agent(client, &agent).await?;
            let name = |skill: &v1::Skill| skill.name.clone();
            let request = v1::SetSkillsRequest {
                mutation: partial_update::mutation_of(found.version),
                supervisor: supervisor.clone(),
                agent: agent.clone(),
                skills: partial_update::merge(found.skills, clear.as_deref(), skills.clone(), name)?,
            };
            let call = || async { SupervisorClient::new(client.channel()).set_skills(request.clone()).await };
            client.call(call).await
        });
        out.done(&done.await?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Parser;

    #[derive(Parser)]
    struct Only {
        #[command(flatten)]
        skills: Skills,
    }

    #[test]
    fn skills_are_cleared_by_name_or_all_at_once() {
        let given = |args: &[&str]| {
            let skills = Only::try_parse_from(["ctl"].iter().chain(args)).expect("well formed").skills;
            (skills.clear, text(&skills.skills))
        };
        assert_eq!(given(&["agent_1_1", "es=9"]), (None, "es=9".to_owned()));
        assert_eq!(given(&["--clear", "agent_1_1"]), (Some(Vec::new()), String::new()));
        assert_eq!(given(&["agent_1_1", "--clear", "es=9"]), (Some(Vec::new()), "es=9".to_owned()));
        let two = Some(vec!["a".to_owned(), "b".to_owned()]);
        assert_eq!(given(&["agent_1_1", "--clear=a", "--clear=b"]), (two, String::new()));
    }

    #[test]
    fn a_skill_is_a_name_and_a_level() {
        assert_eq!(skill("es=90"), Ok(v1::Skill { name: "es".into(), level: 90 }));
        assert_eq!(
            text(&[skill("a=b=7").expect("the last one counts"), skill("es=1").expect("one")]),
            "a=b=7, es=1"
        );
        for bad in ["es", "es=", "es=high", "es=-1"] {
            assert!(skill(bad).unwrap_err().contains("es=90"), "{bad}");
        }
    }
}

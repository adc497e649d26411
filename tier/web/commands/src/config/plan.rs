//! A plan as the API returns it, and as the terminal shows it.

use node::terminal;
use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct Plan {
    changes: Vec<Change>,
    problems: Vec<Finding>,
    notes: Vec<Finding>,
    test_cases: usize,
}

#[derive(Deserialize)]
struct Change {
    #[serde(flatten)]
    subject: Subject,
    action: Action,
    differences: Vec<Difference>,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Action {
    Create,
    Update,
    Delete,
    Reorder,
    Keep,
}

#[derive(Deserialize)]
struct Difference {
    field: String,
    before: String,
    after: String,
}

#[derive(PartialEq, Deserialize)]
struct Finding {
    #[serde(flatten)]
    subject: Subject,
    message: String,
}

#[derive(PartialEq, Deserialize)]
struct Subject {
    section: String,
    name: String,
}

impl std::fmt::Display for Subject {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.name.as_str() {
            "" => write!(f, "{}", self.section),
            name => write!(f, "{} '{name}'", self.section),
        }
    }
}

/// Names and values come from users, and so may hold a terminal's control codes.
fn print(text: &str) {
    println!("{}", terminal::line(text));
}

impl Plan {
    /// Adds the plan of some items' files, which knows more about those items than this one.
    pub(super) fn add_part(&mut self, section: &str, part: Self) {
        for change in part.changes {
            if change.subject.section == section && change.action != Action::Keep {
                self.changes.retain(|known| known.subject != change.subject);
                self.changes.push(change);
            }
        }
        for problem in part.problems {
            if problem.subject.section == section && !self.problems.contains(&problem) {
                self.problems.push(problem);
            }
        }
    }

    fn count(&self, actions: &[Action]) -> usize {
        self.changes.iter().filter(|change| actions.contains(&change.action)).count()
    }

    pub(super) fn has_changes(&self) -> bool {
        self.count(&[Action::Keep]) < self.changes.len()
    }

    pub(super) fn has_problems(&self) -> bool {
        !self.problems.is_empty()
    }

    pub(super) fn print(&self) {
        for Change { subject, action, differences } in &self.changes {
            print(&match action {
                Action::Create => format!("+ {subject}"),
                Action::Update | Action::Reorder => format!("~ {subject}"),
                Action::Delete => format!("- {subject}"),
                Action::Keep => format!("  {subject} is not in the files, and stays"),
            });
            for Difference { field, before, after } in differences {
                print(&format!("    {field}: {before} -> {after}"));
            }
        }
        for (label, findings) in [("note", &self.notes), ("problem", &self.problems)] {
            findings.iter().for_each(|one| print(&format!("{label}: {}: {}", one.subject, one.message)));
        }
        if self.test_cases > 0 {
            println!("Test cases of flows that were run: {}.", self.test_cases);
        }
        if self.has_changes() {
            let (created, deleted) = (self.count(&[Action::Create]), self.count(&[Action::Delete]));
            let changed = self.count(&[Action::Update, Action::Reorder]);
            println!("{created} to create, {changed} to change, {deleted} to delete.");
        } else if self.problems.is_empty() {
            println!("There is nothing to change.");
        }
    }
}

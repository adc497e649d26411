//! Imports rows of people. The e-mail address identifies a person, and an empty cell keeps the current value.

use super::report::{Changes, shown};
use super::sheet::{Column, Record, tidy, word_of};
use super::{Job, Key, Part, Row, Seen, Step};
use crate::people::{Member, PeopleEditor};
use crate::{Problem, Result};
use futures::future::join_all;
use messages::accounts::cluster_config::Resource;
use messages::base::limits;
use messages::customers::address::{Address, Kind, spreadsheet_cell};
use messages::staff::people::fold;
use messages::staff::phones::{self, Phone};
use messages::staff::users::{self, Role};
use messages::{Error, wording};
use std::collections::{BTreeMap, HashMap};

const SEPARATORS: [char; 4] = [',', ';', '|', '\n'];
/// The separators that a queue's own name may have.
const SEPARATORS_IN_NAME_MAX: usize = 8;
const QUEUES_MAX: usize = 200;
/// People who are stored at once, and so share their flushes.
const AT_ONCE: usize = 8;

const ROLES: [(Role, &str); 3] = [
    (Role::Agent, "agent agente"),
    (Role::Supervisor, "supervisor supervisora"),
    (Role::Administrator, "administrator admin administrador administradora"),
];

/// A domain's queues.
pub(super) struct Queues {
    /// The ids of each folded name.
    ids: HashMap<String, Vec<String>>,
    names: HashMap<String, String>,
}

impl Queues {
    pub(super) fn new(queues: Vec<Resource>) -> Self {
        let mut ids: HashMap<String, Vec<String>> = HashMap::new();
        for queue in &queues {
            ids.entry(fold(&queue.name)).or_default().push(queue.id.clone());
        }
        Self { ids, names: queues.into_iter().map(|queue| (queue.id, queue.name)).collect() }
    }

    pub(super) fn names(&self, ids: &[String]) -> Vec<String> {
        ids.iter().filter_map(|id| self.names.get(id).cloned()).collect()
    }

    /// The names in a cell. The longest known name goes first, since it may have a separator of its own.
    fn split<'a>(&self, mut cell: &'a str) -> Vec<&'a str> {
        let mut names = Vec::new();
        while !cell.is_empty() {
            let ends = cell.match_indices(SEPARATORS).map(|(end, _)| end).chain([cell.len()]);
            let ends: Vec<usize> = ends.take(SEPARATORS_IN_NAME_MAX + 1).collect();
            let known = ends.iter().rfind(|end| self.ids.contains_key(&fold(cell[..**end].trim())));
            let end = *known.unwrap_or(&ends[0]);
            names.push(cell[..end].trim());
            cell = cell.get(end + 1..).unwrap_or_default();
        }
        names.retain(|name| !name.is_empty());
        names
    }

    /// The queues of a name: none, one, or those among its namesakes that the person is in.
    pub(super) fn find(&self, name: &str, present: &[String]) -> Result<Vec<String>> {
        let mut ids = self.ids.get(&fold(name)).cloned().unwrap_or_default();
        if ids.len() <= 1 {
            return Ok(ids);
        }
        let is_exact = |id: &String| self.names[id] == name;
        if ids.iter().any(is_exact) {
            ids.retain(is_exact);
        }
        if ids.len() > 1 {
            ids.retain(|id| present.contains(id));
        }
        if ids.is_empty() {
            return Err(Problem::wrong(wording!(
                "import_queue_twice",
                "several queues are named '{name}': rename one of them",
                name
            )));
        }
        Ok(ids)
    }
}

/// A person as a row wants it.
struct Wanted {
    member: Member,
    /// The names of further queues, which do not exist yet.
    missing: Vec<String>,
}

struct RowChecker<'a> {
    job: &'a Job<'a>,
    queues: Queues,
    /// By e-mail address.
    members: HashMap<String, Member>,
}

pub(super) async fn run(
    job: &Job<'_>,
    records: &[Record],
    seen: &mut Seen,
    step: Step,
    part: &mut Part,
) -> Result {
    let editor = PeopleEditor::new(job.store, job.cluster, job.domain).on_behalf_of(&job.user.email);
    let members = editor.members().await?.into_iter().map(|member| (member.email.clone(), member)).collect();
    let checker = RowChecker { job, queues: Queues::new(editor.queues().await?), members };
    let mut writes = Vec::new();
    // By their folded names.
    let mut all_missing = BTreeMap::new();
    for record in records {
        let mut row = Row::of(record);
        match checker.row(record, &mut row, seen, &mut all_missing).await {
            Ok(wanted) if row.has_effect() => writes.push((part.rows.len(), wanted)),
            Ok(_) => {}
            Err(problem) => row.refuse(problem)?,
        }
        part.rows.push(row);
    }
    part.missing_queues = all_missing.into_values().collect();
    if step == Step::Preview {
        return Ok(());
    }
    if job.options.create_queues && !part.missing_queues.is_empty() {
        for names in part.missing_queues.chunks(QUEUES_MAX) {
            editor.add_queues(names).await?;
        }
        let queues = Queues::new(editor.queues().await?);
        for (_, Wanted { member, missing }) in &mut writes {
            for name in missing {
                member.queues.extend(queues.find(name, &[])?);
            }
        }
    }
    for group in writes.chunks(AT_ONCE) {
        let puts: Vec<_> = group.iter().map(|(_, wanted)| editor.put(&wanted.member)).collect();
        for (outcome, (place, _)) in join_all(puts).await.into_iter().zip(group) {
            outcome.or_else(|problem| part.rows[*place].refuse(problem))?;
        }
    }
    Ok(())
}

impl RowChecker<'_> {
    async fn row(
        &self,
        record: &Record,
        row: &mut Row,
        seen: &mut Seen,
        all_missing: &mut BTreeMap<String, String>,
    ) -> Result<Wanted> {
        record.check()?;
        let typed = limits::required("e-mail address", record.get(Column::Email))?;
        let email = Address::read(Kind::Email, &typed, "")?.normal;
        row.claim(vec![Key::of(&[&email])], seen)?;
        let is_member = self.members.contains_key(&email);
        let present = match self.members.get(&email) {
            Some(member) => Some(member.clone()),
            None => self.of_other_domain(&email).await?,
        };
        let wanted = self.wanted(record, email, present.as_ref())?;
        if wanted.member.email == self.job.user.email && wanted.member.role != Role::Administrator {
            return Err(Problem::wrong(wording!(
                "import_own_role",
                "an import cannot take your own role of administrator: ask another administrator"
            )));
        }
        for name in &wanted.missing {
            all_missing.entry(fold(name)).or_insert_with(|| name.clone());
        }
        if !wanted.missing.is_empty() && !self.job.options.create_queues {
            let names = shown(&wanted.missing.join("', '"));
            return Err(Problem::wrong(wording!(
                "import_unknown_queue",
                "no queue is named '{names}': fix the name, or let the import create missing queues",
                names
            )));
        }
        let mut changes = self.changes(present.as_ref(), &wanted);
        if present.is_some() && !is_member {
            changes.compare("domain", "", &self.job.domain.name);
        }
        row.notes.extend(further_phones(record));
        row.outcome = changes.outcome(present.is_none());
        Ok(wanted)
    }

    /// A user of the account who lacks this domain.
    async fn of_other_domain(&self, email: &str) -> Result<Option<Member>> {
        let Some(user) = users::find(self.job.store, email).await? else { return Ok(None) };
        if user.account != self.job.domain.account {
            return Err(
                Error::conflict(wording!("email_taken", "another user has this e-mail address")).into()
            );
        }
        let phone = phones::of_user(self.job.store, &user.id).await?;
        Ok(Some(Member { name: user.name, email: user.email, role: user.role, queues: Vec::new(), phone }))
    }

    fn wanted(&self, record: &Record, email: String, present: Option<&Member>) -> Result<Wanted> {
        let blank = Member {
            name: String::new(),
            email,
            role: Role::Agent,
            queues: Vec::new(),
            phone: Phone::default(),
        };
        let mut member = present.cloned().unwrap_or(blank);
        let name = record.name();
        if present.is_none() || !name.is_empty() && name != tidy(&member.name) {
            member.name = limits::required("name", &name)?;
        }
        if let Some(typed) = record.all(Column::Role).next() {
            member.role = role(typed)?;
        }
        if let Some(typed) = record.all(Column::Phone).next() {
            let phone = Phone::read(spreadsheet_cell::extension(typed)?, &self.job.domain.settings.country)?;
            if phone.normal != member.phone.normal {
                member.phone = phone;
            }
        }
        let names: Vec<&str> = record.all(Column::Queues).flat_map(|cell| self.queues.split(cell)).collect();
        limits::count("queues", names.len(), QUEUES_MAX)?;
        let (mut ids, mut missing) = (Vec::new(), Vec::new());
        for name in &names {
            match self.queues.find(name, &member.queues)? {
                found if found.is_empty() => add_name(&mut missing, &limits::required("name", name)?),
                found => ids.extend(found),
            }
        }
        if !names.is_empty() {
            // The queues that stay keep their order.
            member.queues.retain(|id| ids.contains(id));
            for id in ids {
                if !member.queues.contains(&id) {
                    member.queues.push(id);
                }
            }
        }
        Ok(Wanted { member, missing })
    }

    fn changes(&self, present: Option<&Member>, Wanted { member, missing }: &Wanted) -> Changes {
        let mut changes = Changes::default();
        changes.compare("name", present.map_or("", |present| &present.name), &member.name);
        changes.compare("email", present.map_or("", |present| &present.email), &member.email);
        changes.compare("role", present.map_or("", |present| present.role.word()), member.role.word());
        let before = present.map(|present| self.queues.names(&present.queues)).unwrap_or_default();
        let mut after = self.queues.names(&member.queues);
        after.extend_from_slice(missing);
        changes.compare("queues", &before.join(", "), &after.join(", "));
        changes.compare("phone", present.map_or("", |present| &present.phone.normal), &member.phone.normal);
        changes
    }
}

/// A note for each phone of a row after its first.
fn further_phones(record: &Record) -> impl Iterator<Item = Problem> {
    let first = record.get(Column::Phone);
    record.all(Column::Phone).filter(move |other| *other != first).map(move |other| {
        let (first, other) = (shown(first), shown(other));
        Problem::wrong(wording!(
            "import_second_phone",
            "'{other}' is left out, since a person is rung at one phone and '{first}' comes first",
            other,
            first
        ))
    })
}

fn add_name(names: &mut Vec<String>, name: &str) {
    let folded = fold(name);
    if !names.iter().any(|other| fold(other) == folded) {
        names.push(name.to_owned());
    }
}

fn role(typed: &str) -> Result<Role> {
    let word = word_of(typed);
    let named = ROLES.into_iter().find(|(_, words)| words.split(' ').any(|known| known == word));
    named.map(|(role, _)| role).ok_or_else(|| {
        let typed = shown(typed);
        Problem::wrong(wording!(
            "import_no_role",
            "'{typed}' is no role: write agent, supervisor or administrator",
            typed
        ))
    })
}

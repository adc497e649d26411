//! Imports rows of people. The e-mail address identifies a person.

pub(super) mod skills;
pub(super) mod teams;
mod wanted;

use self::skills::SkillNames;
use self::teams::Teams;
use self::wanted::{NAMES_MAX, RowReader, Wanted};
use super::queue_names::Queues;
use super::sheet::{Column, Record};
use super::shown::shown;
use super::{Job, Key, Part, Row, Seen, Step};
use crate::people::{Member, PeopleEditor};
use futures::future::join_all;
use messages::base::limits;
use messages::customers::address::{Address, Kind};
use messages::organisation::permissions::Organisation;
use messages::organisation::rights::Right;
use messages::staff::people::fold;
use messages::staff::phones;
use messages::staff::users::{self, Role, User};
use messages::{Error, wording};
use std::collections::{BTreeMap, HashMap};
use web_base::{Problem, Result};

/// People who are stored at once, and so share their flushes.
const AT_ONCE: usize = 8;

/// A row that changes something.
struct Write {
    /// Its place among the rows of the part.
    place: usize,
    present: Member,
    wanted: Wanted,
}

/// Names in their first spelling, by their folded form.
#[derive(Default)]
struct MissingNames(BTreeMap<String, String>);

impl MissingNames {
    fn add(&mut self, names: &[String]) {
        for name in names {
            self.0.entry(fold(name)).or_insert_with(|| name.clone());
        }
    }
}

struct RowChecker<'a> {
    job: &'a Job<'a>,
    reader: RowReader<'a>,
    organisation: Organisation,
    /// By e-mail address.
    members: HashMap<String, Member>,
    /// If the import may create them, these are only those of accepted rows.
    missing_queues: MissingNames,
    missing_teams: MissingNames,
}

pub(super) async fn run(
    job: &Job<'_>,
    records: &[Record],
    seen: &mut Seen,
    step: Step,
    part: &mut Part,
) -> Result {
    let editor = PeopleEditor::new(job.store, job.cluster, job.domain).importing_as(&job.actor);
    let mut checker = RowChecker::new(job, &editor).await?;
    let mut writes = Vec::new();
    for record in records {
        let mut row = Row::of(record);
        match checker.row(record, &mut row, seen).await {
            Ok((present, wanted)) if row.has_effect() => {
                writes.push(Write { place: part.rows.len(), present, wanted });
            }
            Ok(_) => {}
            Err(problem) => row.refuse(problem)?,
        }
        part.rows.push(row);
    }
    part.missing_queues = checker.missing_queues.0.into_values().collect();
    part.missing_teams = checker.missing_teams.0.into_values().collect();
    if step == Step::Preview {
        return Ok(());
    }
    create_missing(job, &editor, part, &mut writes).await?;
    let organisation = Organisation::of(job.store, &job.domain.account).await?;
    let check = |former: &User, user: &User| job.importer.check_user_change(&organisation, former, user);
    for group in writes.chunks(AT_ONCE) {
        let puts: Vec<_> =
            group.iter().map(|write| editor.put(&write.present, &write.wanted.member, &check)).collect();
        for (outcome, write) in join_all(puts).await.into_iter().zip(group) {
            outcome.or_else(|problem| part.rows[write.place].refuse(problem))?;
        }
    }
    Ok(())
}

/// Creates the queues and teams that the options allow, and adds them to the people who are to have them.
async fn create_missing(
    job: &Job<'_>,
    editor: &PeopleEditor<'_>,
    part: &Part,
    writes: &mut [Write],
) -> Result {
    let new_queues: &[String] = if job.options.create_queues { &part.missing_queues } else { &[] };
    let new_teams: &[String] = if job.options.create_teams { &part.missing_teams } else { &[] };
    if new_queues.is_empty() && new_teams.is_empty() {
        return Ok(());
    }
    for names in new_queues.chunks(NAMES_MAX) {
        editor.add_queues(names).await?;
    }
    Teams::create(job.store, job.domain, new_teams).await?;
    let queues = Queues::new(editor.queues().await?);
    let teams = Teams::of(job.store, job.domain).await?;
    writes.iter_mut().try_for_each(|write| write.wanted.add_created(&queues, &teams))
}

impl<'a> RowChecker<'a> {
    async fn new(job: &'a Job<'a>, editor: &PeopleEditor<'_>) -> Result<Self> {
        let members = editor.members().await?;
        let mut skills = SkillNames::default();
        members.iter().for_each(|member| skills.learn(&member.skills));
        let queues = Queues::new(editor.queues().await?);
        let teams = Teams::of(job.store, job.domain).await?;
        Ok(Self {
            job,
            reader: RowReader { domain: job.domain, queues, teams, skills },
            organisation: Organisation::of(job.store, &job.domain.account).await?,
            members: members.into_iter().map(|member| (member.user.email.clone(), member)).collect(),
            missing_queues: MissingNames::default(),
            missing_teams: MissingNames::default(),
        })
    }

    /// The person as it is, and as the row wants it.
    async fn row(&mut self, record: &Record, row: &mut Row, seen: &mut Seen) -> Result<(Member, Wanted)> {
        record.check()?;
        let typed = limits::required("e-mail address", record.get(Column::Email))?;
        let email = Address::read(Kind::Email, &typed, "")?.normal;
        row.claim(vec![Key::of(&[&email])], seen)?;
        let is_member = self.members.contains_key(&email);
        let present = match self.members.get(&email) {
            Some(member) => member.clone(),
            None => self.outsider(email).await?,
        };
        let mut wanted = self.reader.read(record, &present)?;
        if !self.job.options.create_teams && !wanted.missing_teams().is_empty() {
            self.missing_teams.add(&wanted.missing_teams());
            wanted.leave_out_missing_teams(&present);
        }
        let mut changes = self.reader.changes(&present, &wanted);
        if !present.is_new() && !is_member {
            changes.compare("domain", "", &self.job.domain.name);
        }
        row.notes.extend(further_phones(record));
        row.notes.append(&mut wanted.notes);
        row.outcome = changes.outcome(present.is_new());
        if row.has_effect() {
            self.check_own_role(&present.user, &wanted.member.user)?;
            self.check_rights(&present, &wanted)?;
            self.check_missing(&wanted)?;
            self.reader.skills.learn(&wanted.member.skills);
        }
        Ok((present, wanted))
    }

    /// A user of the account who lacks this domain, or a new one.
    async fn outsider(&self, email: String) -> Result<Member> {
        let account = self.job.domain.account.clone();
        let Some(user) = users::find(self.job.store, &email).await? else {
            return Ok(Member::without_desk(User { account, email, role: Role::Agent, ..User::default() }));
        };
        if user.account != account {
            return Err(
                Error::conflict(wording!("email_taken", "another user has this e-mail address")).into()
            );
        }
        let phone = phones::of_user(self.job.store, &user.id).await?;
        let led_teams =
            self.organisation.teams_led_by(&user.id).filter(|team| team.domain == self.job.domain.id);
        let led_teams = led_teams.map(|team| team.id.clone()).collect();
        Ok(Member { phone, led_teams, ..Member::without_desk(user) })
    }

    /// Without their role, importers might not be able to finish the file.
    fn check_own_role(&self, former: &User, user: &User) -> Result {
        if former.email != self.job.actor.email || user.role == former.role {
            return Ok(());
        }
        Err(Problem::wrong(if former.role == Role::Administrator {
            wording!(
                "import_own_role",
                "an import cannot take your own role of administrator: ask another administrator"
            )
        } else {
            wording!("own_user", "this is you: change yourself in your own form")
        }))
    }

    fn check_rights(&self, present: &Member, wanted: &Wanted) -> Result {
        let Job { importer, options, domain, .. } = self.job;
        let user = wanted.member.changes_applied_to(present.user.clone(), present, &domain.id);
        importer.check_user_change(&self.organisation, &present.user, &user)?;
        if options.create_queues && !wanted.missing_queues.is_empty() {
            importer.check_right(Right::ManageRouting)?;
        }
        let creates_teams = options.create_teams && !wanted.missing_teams().is_empty();
        if creates_teams || wanted.member.led_teams != present.led_teams {
            importer.check_right(Right::ManageTeams)?;
            importer.check_team_change(&self.organisation)?;
        }
        Ok(())
    }

    /// Notes the row's missing queues and teams, and refuses the row if the import may not create those queues.
    fn check_missing(&mut self, wanted: &Wanted) -> Result {
        self.missing_queues.add(&wanted.missing_queues);
        if !wanted.missing_queues.is_empty() && !self.job.options.create_queues {
            let names = shown(&wanted.missing_queues.join("', '"));
            return Err(Problem::wrong(wording!(
                "import_unknown_queue",
                "no queue is named '{names}': fix the name, or let the import create missing queues",
                names
            )));
        }
        self.missing_teams.add(&wanted.missing_teams());
        Ok(())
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

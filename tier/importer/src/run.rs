//! One run of an import: its steps in their order, and what they share.

use crate::Result;
use crate::load::case_numbers::CaseNumbers;
use crate::load::{self, Mapping};
use crate::progress::in_words;
use crate::records::{LeftOut, Thing, Totals};
use crate::report::{Outcome, Report};
use crate::skipped::SkippedFile;
use crate::source::Source;
use crate::state::{self, Fingerprint, Sides, State};
use crate::workspace::Workspace;
use node::failure::{Failure, Kind};
use node::terminal;
use std::cell::RefCell;
use std::path::PathBuf;
use std::time::Duration;

/// The settings that do not depend on the source.
#[derive(Debug)]
pub struct Options {
    /// The address of the staff's pages.
    pub url: String,
    /// The name or id of the mailbox; by default the last run's, or the workspace's only one.
    pub mailbox: Option<String>,
    /// The folder of the state and of the file of skipped things.
    pub folder: PathBuf,
    /// Whether to write nothing, neither to the workspace nor to the folder.
    pub is_dry_run: bool,
}

/// A run stays on one task, so its steps share the state without locks.
pub(crate) struct Run<'a> {
    pub(crate) options: &'a Options,
    pub(crate) workspace: Workspace,
    pub(crate) source_name: &'static str,
    pub(crate) state: RefCell<State>,
    pub(crate) report: RefCell<Report>,
    /// A dry run has none.
    skipped: Option<SkippedFile>,
}

pub(crate) async fn import<S: Source>(source: &S, workspace: Workspace, options: &Options) -> Result {
    let totals = source.totals().await?;
    let summary = workspace.summary().await?;
    let folder = &options.folder;
    let _lock = (!options.is_dry_run).then(|| state::lock(folder)).transpose()?;
    let installation = workspace.api.origin().to_owned();
    let sides = Sides { source: source.address(), installation, workspace: workspace.id.clone() };
    let mut state = State::read(folder, sides)?;
    state.mailbox = Some(workspace.mailbox.id.clone());
    state.check_against(folder, summary.cases)?;
    let skipped = (!options.is_dry_run).then(|| SkippedFile::open(folder)).transpose()?;

    let (name, mailbox) = (terminal::line(&workspace.name), terminal::line(&workspace.mailbox.name));
    println!("From {} into the workspace {name}, with the mailbox {mailbox}.", source.address());
    if !options.is_dry_run {
        let is_first = state.items.is_empty() && state.positions.is_empty();
        let start = if is_first { "starts from the beginning" } else { "continues an earlier run" };
        println!("This {start}. You can stop it at any time: {} remembers its progress.", folder.display());
    }
    let state = RefCell::new(state);
    let run = Run { options, workspace, source_name: S::NAME, state, report: RefCell::default(), skipped };
    let numbers = CaseNumbers::new(summary.last_case_number);
    run.load(source, &totals, &numbers).await.map_err(|failure| match failure.remedy {
        None => failure.remedy("run the command again, which continues from here"),
        Some(_) => failure,
    })?;
    run.finish(source).await
}

impl Run<'_> {
    async fn load<S: Source>(&self, source: &S, totals: &Totals, numbers: &CaseNumbers) -> Result {
        let setup = source.setup().await?;
        numbers.keep_free(self, totals.highest_ticket_number).await?;
        self.remark_once("other", "", "", &format!("these are never imported: {}", S::NEVER_IMPORTED))?;
        setup.left_out.iter().try_for_each(|one| self.leave_out(one))?;

        let queues = load::queues::load(self, &setup.groups).await?;
        let people = load::people::load(self, &setup.agents, &queues).await?;
        let fields = load::fields::load(self, &setup.fields).await?;
        let mapping = Mapping { queues, people, fields };
        let tags = load::tags::load(self, &setup).await?;
        load::macros::load(self, &setup.macros, &mapping, &tags).await?;
        load::articles::load(self, source).await?;
        self.save()?;
        if self.options.is_dry_run {
            self.print_estimate(totals);
            return Ok(());
        }
        load::customers::load(self, source, &mapping, totals).await?;
        load::tickets::load(self, source, &mapping, numbers, totals.tickets).await
    }

    fn print_estimate(&self, totals: &Totals) {
        let position = self.position(Thing::Case);
        if let Some(rate) = totals.tickets_per_minute.filter(|_| !position.has_caught_up) {
            let tickets = totals.tickets.saturating_sub(position.count);
            let time = in_words(Duration::from_secs(tickets.saturating_mul(60) / rate.max(1)));
            println!("Under {}'s rate limit, {tickets} tickets take at least {time}.", self.source_name);
        }
    }

    async fn finish(&self, source: &impl Source) -> Result {
        let there = source.totals().await?;
        let here = self.workspace.summary().await?;
        let mut report = self.report.borrow_mut();
        for (thing, there, here) in [
            (Thing::Company, there.companies, here.companies),
            (Thing::Contact, there.contacts, here.contacts),
            (Thing::Case, there.tickets, here.cases),
        ] {
            report.of(thing).there = Some(there);
            report.of(thing).here = here;
        }
        report.print(self.source_name, self.options.is_dry_run);
        let Some(SkippedFile { path, .. }) = &self.skipped else {
            println!("Nothing was stored: this is a dry run.");
            return Ok(());
        };
        println!("{} lists all that was skipped. New lines: {}.", path.display(), report.skipped_lines);
        match self.state.borrow().failed_tickets.len() {
            0 => Ok(()),
            count => Err(Failure::new(Kind::Other, format!("tickets that could not be imported: {count}"))
                .remedy(format!("read why in {}, and run the command again to retry them", path.display()))),
        }
    }

    /// Stores the state, after the lines about the work that it marks as done.
    pub(crate) fn save(&self) -> Result {
        let Some(skipped) = &self.skipped else { return Ok(()) };
        skipped.sync()?;
        self.state.borrow().write(&self.options.folder)
    }

    /// The `source_id` of a company or a contact.
    pub(crate) fn source_id(&self, id: &str) -> String {
        format!("{}:{id}", self.source_name.to_lowercase())
    }

    pub(crate) fn count(&self, thing: Thing, outcome: Outcome) {
        self.report.borrow_mut().count(thing, outcome);
    }

    pub(crate) fn leave_out(&self, LeftOut { thing, id, name, reason }: &LeftOut) -> Result {
        self.count(*thing, Outcome::LeftOut);
        self.remark(*thing, id, name, &format!("left out: {reason}"))
    }

    /// Notes that a record, or a part of it, has not arrived as the source has it.
    pub(crate) fn remark(&self, thing: Thing, id: &str, name: &str, text: &str) -> Result {
        let (kind, _) = thing.words();
        match thing {
            Thing::Company | Thing::Contact | Thing::Case => self.add_line([kind, id, name, text]),
            _ => self.remark_once(kind, id, name, text),
        }
    }

    /// Every run reads the small sets whole, and would otherwise repeat its remarks on them.
    fn remark_once(&self, kind: &str, id: &str, name: &str, text: &str) -> Result {
        let is_new = self.state.borrow_mut().reported.insert(Fingerprint::of(&[kind, id, text]));
        if is_new || self.options.is_dry_run {
            let subject = if name.is_empty() { kind.to_owned() } else { format!("{kind} '{name}'") };
            println!("{}", terminal::line(&format!("{subject}: {text}")));
            self.add_line([kind, id, name, text])?;
        }
        Ok(())
    }

    fn add_line(&self, cells: [&str; 4]) -> Result {
        self.report.borrow_mut().skipped_lines += 1;
        self.skipped.as_ref().map_or(Ok(()), |file| file.add(cells))
    }
}

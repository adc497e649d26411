//! Published flows, in the format of flow files. A flow that has only a draft is no part of the configuration.

use super::super::item::{Item, Review, Saving, Stored};
use super::super::names::Names;
use flows::check::{self, Reference};
use flows::spoken::Source;
use flows::test_cases::Report;
use flows::{Flow, Program};
use messages::base::computing::{Work, compute};
use messages::self_service::flows::{self as stored, Binding};
use std::collections::{BTreeMap, BTreeSet};
use web_base::Caller;
use web_base::api::Id;
use web_base::{Problem, Result};
use web_catalogue::{Effect, Kind, References, uses};
use web_staff::flows::editor;

/// The number of things that fit a flow's reference. One that is bound to it fits under any name.
fn count(names: &Names, bound: &[Binding], Reference { kind, name, service }: &Reference) -> usize {
    let binding = bound.iter().find(|binding| binding.kind == *kind && binding.name == *name);
    let kind = match kind {
        check::Kind::Queue => Kind::Queue,
        check::Kind::Agent => Kind::Agent,
        check::Kind::Skill => return usize::from(names.skills.contains(name)),
        check::Kind::Bot => Kind::Bot,
        check::Kind::Connection => Kind::Connection,
        check::Kind::Flow => Kind::Flow,
        check::Kind::Tag => Kind::Tag,
        check::Kind::Touchpoint => Kind::Touchpoint,
    };
    if binding.is_some_and(|binding| names.index.of_kind(kind).any(|(id, _)| *id == binding.id)) {
        return 1;
    }
    let has_service = |id: &String| service.is_none() || names.services.get(id) == service.as_ref();
    names.index.of_kind(kind).filter(|(id, own)| *own == name && has_service(id)).count()
}

async fn test(account: &str, flow: &Flow, names: &Names, bound: &[Binding]) -> Result<Review> {
    let flow = flow.clone();
    let sub_flows = Program::sub_flows_among(&flow, |name| names.flows.get(name));
    let compile = move || Program::new(flow, sub_flows, stored::ADDRESSES);
    let program = compute(account, Work::Checks, compile).await?;
    // The checks also look for each name without its service, to tell a wrong service from a wrong name.
    let looked_up = check::references(&program)
        .into_iter()
        .flat_map(|one| [Reference { service: None, ..one.clone() }, one]);
    let counts: BTreeMap<Reference, usize> =
        looked_up.map(|one| (one.clone(), count(names, bound, &one))).collect();
    let review = move || {
        let problems = check::problems(&program, &|reference| counts.get(reference).copied().unwrap_or(0));
        let report = Report::of(&program);
        Review {
            problems: problems.iter().map(ToString::to_string).chain(report.failures()).collect(),
            test_cases: report.cases.len(),
            ..Review::default()
        }
    };
    Ok(compute(account, Work::Checks, review).await?)
}

impl Item for Flow {
    const SECTION: &'static str = "flows";
    const KINDS: &'static [Kind] = &[Kind::Flow];
    const IS_PROGRAM: bool = true;
    const NEEDS_ALL_NAMES: bool = true;

    async fn list(caller: &Caller) -> Result<Vec<Stored<Self>>> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        let mut all = Vec::new();
        for listed in stored::list(store, domain).await? {
            let Some(number) = listed.published else { continue };
            // A draft's new name counts at once, also for the published version.
            let flow =
                Self { name: listed.name, ..stored::content(store, domain, &listed.id, number).await? };
            all.push(Stored::new(listed.id, flow));
        }
        Ok(all)
    }

    /// The flow's own checks find its other references.
    fn references(&mut self) -> References<'_> {
        let utterances = flows::spoken::utterances(self).into_iter().map(|(_, utterance)| utterance.source);
        let prompts: BTreeSet<String> = utterances
            .filter_map(|source| if let Source::Prompt(name) = source { Some(name) } else { None })
            .collect();
        let mut found = uses::of_flow(self);
        found.names(Kind::Prompt, Effect::Refused, &prompts);
        found
    }

    fn normalised(self) -> Result<Self> {
        Ok(Self { name: self.name.trim().to_owned(), ..self })
    }

    fn declare(&self, id: &str, names: &mut Names) {
        names.index.add(Kind::Flow, id, &self.name);
        names.flows.insert(self.name.clone(), self.clone());
    }

    async fn review(&self, former: Option<&Stored<Self>>, caller: &Caller, names: &Names) -> Result<Review> {
        let (store, domain) = (caller.store(), &caller.domain.id);
        // An unchanged flow is not published again, so it keeps working with things that were renamed since.
        let bound = match former.filter(|former| former.item == *self) {
            Some(former) => stored::published_bindings(store, &former.id).await?,
            None => Vec::new(),
        };
        let mut review = test(&caller.user.account, self, names, &bound).await?;
        let all = stored::list(store, domain).await?;
        if let Some(listed) = all.into_iter().find(|listed| listed.name == self.name && listed.has_changes)
            && stored::content(store, domain, &listed.id, 0).await? != *self
        {
            review
                .notes
                .push(format!("this replaces a draft by {} that is not published", listed.changed_by));
        }
        Ok(review)
    }

    fn saving_order(flows: &[&Self]) -> Vec<usize> {
        check::sub_flows_first(flows)
    }

    async fn save(self, Saving { caller, .. }: Saving<'_, Self>) -> Result {
        let draft = editor::save_by_name(caller, self).await?;
        let publication = editor::publish(caller, draft).await?;
        publication.review.sentences.first().map_or(Ok(()), |first| Err(Problem::invalid(first)))
    }

    async fn delete(caller: &Caller, id: String) -> Result {
        editor::delete(caller, Id { id }).await.map(drop)
    }
}

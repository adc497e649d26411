//! Compares a section's items in a request with those of the workspace.

use super::content::{self, Content};
use super::differences::{self, Difference};
use super::item::{Item, Object, Order, Saving, Stored, name_of, to_object};
use super::names::Names;
use super::outcome::{Action, Change, Deletion, Finding, Plan, ReplayChanges};
use super::references::{self, Stages, with_ids, with_known_ids};
use super::run::{Pass, Run};
use super::secrets::{self, References, Variables};
use futures::FutureExt;
use futures::future::BoxFuture;
use messages::accounts::audit::changes::{Changes, Target};
use outside::form::Credentials;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use tonic::Code;
use web_base::Caller;
use web_base::http::typed::{self, Mismatch};
use web_base::{Problem, Result};
use web_catalogue::ThingId;

const DIFFERENCES_MAX: usize = 50;

/// A section's items in a request.
pub(super) struct Given<'a> {
    pub(super) items: Vec<&'a Object>,
    pub(super) variables: &'a Variables,
    pub(super) deletes_others: bool,
}

/// The result of a comparison, without the type of its items.
pub(super) trait Comparison: Send + Sync {
    /// Changes the names to those that the workspace would have.
    fn declare(&self, names: &mut Names);

    /// Checks the items, and adds them to a plan.
    fn report<'a>(
        &'a self,
        caller: &'a Caller,
        stages: Stages<'a>,
        plan: &'a mut Plan,
    ) -> BoxFuture<'a, Result>;

    /// The items that are to go.
    fn deletions(&self) -> Vec<Deletion>;

    /// Adds what would change to a replay of past days, and the names of what is new in that replay.
    fn add_to_replay(&self, names: &mut Names, changes: &mut ReplayChanges);

    /// Saves the items that are new or differ, and their order.
    fn save<'a>(&'a self, run: &'a mut Run<'_>, names: &'a Names, pass: Pass) -> BoxFuture<'a, Result>;

    /// Tries to delete each item that is to go, and returns the last refusal.
    fn delete<'a>(&'a self, run: &'a mut Run<'_>, names: &'a Names)
    -> BoxFuture<'a, Result<Option<Problem>>>;
}

/// The workspace's items by their names, in the form and the order of an export.
pub(super) async fn current<T: Item>(caller: &Caller, names: &Names) -> Result<Vec<(String, Stored<T>)>> {
    let (mut items, mut seen) = (Vec::new(), BTreeSet::new());
    for mut stored in T::list(caller).await? {
        references::put_names(caller, &mut stored.item, names).await?;
        // An earlier release may have stored it in another form.
        if let Ok(normalised) = stored.item.clone().normalised() {
            stored.item = normalised;
        }
        let name = name_of::<T>(&to_object(&stored.item));
        if !seen.insert(name.clone()) {
            let section = T::SECTION;
            let message =
                format!("the workspace has two {section} named '{name}': rename one under Administration");
            return Err(Problem::new(Code::FailedPrecondition, "CONFLICT", message));
        }
        items.push((name, stored));
    }
    if T::ORDER == Order::ByName {
        items.sort_by(|(one, _), (other, _)| one.cmp(other));
    }
    Ok(items)
}

pub(super) async fn compare<T: Item>(
    caller: &Caller,
    names: &Names,
    given: Given<'_>,
) -> Result<Box<dyn Comparison>> {
    let stored = current::<T>(caller, names).await?;
    let by_name: BTreeMap<&String, &Stored<T>> = stored.iter().map(|(name, item)| (name, item)).collect();
    let (mut wanted, mut problems, mut listed) = (Vec::new(), Vec::new(), BTreeSet::new());
    for (index, fields) in given.items.into_iter().enumerate() {
        let name = name_of::<T>(fields);
        let read = if name.is_empty() && !T::KEY_FIELDS.is_empty() && !T::HAS_DEFAULT {
            Err(Problem::invalid(format!("item {} needs its {}", index + 1, T::KEY_FIELDS.join(" and "))))
        } else if !listed.insert(name.clone()) {
            Err(Problem::invalid("it is listed twice: remove or rename one"))
        } else {
            Wanted::read(caller, names, fields, by_name.get(&name).copied(), given.variables).await
        };
        match read {
            Ok(item) => wanted.push(item),
            Err(problem) if problem.is_transient() => return Err(problem),
            Err(problem) => problems.push(finding::<T>(&name, problem)),
        }
    }
    let stored_order =
        stored.iter().map(|(name, _)| name.clone()).filter(|name| listed.contains(name)).collect();
    let is_default = |name: &String| T::HAS_DEFAULT && name.is_empty();
    let is_other = |(name, stored): &(String, Stored<T>)| {
        !listed.contains(name) && !is_default(name) && stored.is_exported
    };
    let others = stored.into_iter().filter(is_other).collect();
    let deletes_others = given.deletes_others && !T::IS_SHARED;
    Ok(Box::new(Compared { wanted, problems, stored_order, others, deletes_others }))
}

fn finding<T: Item>(name: &str, message: impl ToString) -> Finding {
    Finding { section: T::SECTION, name: format!("{name:.200}"), message: message.to_string() }
}

/// An item of a request.
struct Wanted<T> {
    name: String,
    item: T,
    former: Option<Stored<T>>,
    /// The secrets that the request gives it.
    credentials: Credentials,
    /// A missing secret leaves it fit for the other checks, and for the items that refer to it.
    secrets_problem: Option<Problem>,
    content: Content,
    differences: Vec<Difference>,
}

impl<T: Item> Wanted<T> {
    async fn read(
        caller: &Caller,
        names: &Names,
        given: &Object,
        former: Option<&Stored<T>>,
        variables: &Variables,
    ) -> Result<Self> {
        let name = name_of::<T>(given);
        let references = References::of(given)?;
        let mut given = given.clone();
        given.remove(secrets::FIELD);
        let content = content::take::<T>(caller, &mut given).await?;
        let base = former.filter(|_| !T::IS_PROGRAM).map(|former| former.item.clone()).unwrap_or_default();
        let defaults = to_object(&T::default());
        let merged = Value::Object(differences::merge(to_object(&base), &given, &defaults, T::ALTERNATIVES));
        let item: T = typed::read(merged).map_err(unreadable)?;
        let mut item = item.with_defaults(&given).normalised()?;
        references::name_pictures(&mut item, names);
        let fields = Value::Object(to_object(&item));
        if let Some(field) = differences::unknown_field("", &Value::Object(given), &fields) {
            return Err(Problem::invalid(format!(
                "{field}: there is no such setting, or it has no effect here"
            )));
        }

        let credentials = references.values(variables);
        let outcome = references.check(&credentials, item.credentials(former, &credentials));
        let mut found = Vec::new();
        if let Some(former) = former {
            differences::gather("", &Value::Object(to_object(&former.item)), &fields, &mut found);
            found.extend(outcome.iter().flat_map(|new| changed_secrets(&former.credentials, new)));
            found.extend(content.difference(caller, former).await?);
        }
        let (former, secrets_problem) = (former.cloned(), outcome.err());
        Ok(Self { name, item, former, credentials, secrets_problem, content, differences: found })
    }

    fn action(&self) -> Option<Action> {
        match self.former {
            None => Some(Action::Create),
            Some(_) => (!self.differences.is_empty()).then_some(Action::Update),
        }
    }

    async fn report(&self, caller: &Caller, stages: Stages<'_>, plan: &mut Plan) -> Result {
        let mut review = self.item.review(self.former.as_ref(), caller, stages.planned).await?;
        plan.test_cases += review.test_cases;
        let loses_reference = references::check(caller, self.item.clone(), stages, &mut review).await?;
        if T::HAS_FILE && self.former.is_none() && self.content.bytes.is_none() {
            let findings = if self.content.is_named { &mut plan.without_content } else { &mut plan.problems };
            findings.push(finding::<T>(&self.name, "it is new, so it needs its file"));
        }
        review.problems.extend(self.secrets_problem.as_ref().map(Problem::to_string));
        // A fault that the workspace already has must not block every other change.
        let blocks = self.action().is_some() || loses_reference || T::IS_PROGRAM;
        let findings = if blocks { &mut plan.problems } else { &mut plan.notes };
        findings.extend(review.problems.iter().map(|problem| finding::<T>(&self.name, problem)));
        plan.notes.extend(review.missing.iter().map(|note| finding::<T>(&self.name, note)));

        let Some(action) = self.action() else { return Ok(()) };
        plan.notes.extend(review.notes.iter().map(|note| finding::<T>(&self.name, note)));
        let differences = self.differences.iter().take(DIFFERENCES_MAX).cloned().collect();
        plan.changes.push(Change { section: T::SECTION, name: self.name.clone(), action, differences });
        Ok(())
    }

    async fn save(&self, run: &mut Run<'_>, names: &Names, pass: Pass) -> Result {
        let former = self.former.as_ref();
        let mut item = self.item.clone();
        if pass == Pass::First && with_known_ids(item.clone(), names).is_err() {
            item = item.without_forward_references(former.map(|former| &former.item));
        }
        let changed_fields = changed_fields(&item, former);
        let mut changes = audited_changes(&self.name, former, Some(&item));
        let stored_secrets = former.map(|former| former.credentials.clone()).unwrap_or_default();
        for secret in changed_secrets(&stored_secrets, &self.credentials) {
            changes.add_secret(audited_target(&self.name, former), &secret.field);
        }
        let (caller, changed_fields) = (run.caller, &changed_fields[..]);
        let credentials = self.credentials.clone();
        let save = move |request_id| {
            let content = self.content.bytes.as_deref();
            let saving = Saving { caller, former, changed_fields, credentials, content, request_id };
            async move { with_ids(caller, item, names).await?.save(saving).await }.boxed()
        };
        run.change("configuration/save", T::SECTION, &self.name, names, changes, save).await
    }
}

fn audited_target<'a, T: Item>(name: &'a str, former: Option<&'a Stored<T>>) -> Target<'a> {
    let kind = T::KINDS.first().map_or(T::SECTION, |kind| kind.word());
    Target { kind, id: former.map_or("", |former| &former.id), name }
}

/// The old and new values of an item, as its files have them.
fn audited_changes<T: Item>(name: &str, former: Option<&Stored<T>>, item: Option<&T>) -> Changes {
    let mut changes = Changes::default();
    changes.compare(audited_target(name, former), json!(former.map(|former| &former.item)), json!(item));
    changes
}

fn changed_fields<T: Item>(item: &T, former: Option<&Stored<T>>) -> Vec<String> {
    let former_fields = former.map(|former| to_object(&former.item)).unwrap_or_default();
    let changed =
        to_object(item).into_iter().filter(|(field, value)| former_fields.get(field) != Some(value));
    changed.map(|(field, _)| field).collect()
}

fn unreadable(mismatch: Mismatch) -> Problem {
    Problem::invalid(format!("{:.1200}", mismatch.to_string()))
}

fn changed_secrets(before: &Credentials, after: &Credentials) -> Vec<Difference> {
    let changed = after.iter().filter(|(secret, value)| before.get(*secret) != Some(value));
    let difference = |(secret, _): (&String, &String)| Difference {
        field: format!("{}.{secret}", secrets::FIELD),
        before: if before.contains_key(secret) { "(hidden)" } else { "null" }.to_owned(),
        after: "(a new value)".to_owned(),
    };
    changed.map(difference).collect()
}

struct Compared<T> {
    wanted: Vec<Wanted<T>>,
    /// Those of the items that could not be read.
    problems: Vec<Finding>,
    /// The names of the wanted items that the workspace has, in its order.
    stored_order: Vec<String>,
    /// The workspace's items that the request does not list.
    others: Vec<(String, Stored<T>)>,
    deletes_others: bool,
}

impl<T: Item> Compared<T> {
    /// The change of order that is needed once the new items have been added at the end.
    fn reordering(&self) -> Option<Difference> {
        let new = self.wanted.iter().filter(|wanted| wanted.former.is_none()).map(|wanted| &wanted.name);
        let before: Value = self.stored_order.iter().chain(new).cloned().collect();
        let after: Value = self.wanted.iter().map(|wanted| wanted.name.clone()).collect();
        let is_needed = T::ORDER == Order::Significant && self.problems.is_empty() && before != after;
        let [before, after] = [before, after].map(|names| differences::shown(&names));
        is_needed.then(|| Difference { field: "order".to_owned(), before, after })
    }
}

impl<T: Item> Comparison for Compared<T> {
    fn declare(&self, names: &mut Names) {
        for (_, other) in &self.others {
            match T::KINDS.first() {
                Some(kind) if self.deletes_others => names.remove(*kind, &other.id),
                _ => other.item.declare(&other.id, names),
            }
        }
        for Wanted { name, item, former, .. } in &self.wanted {
            let id =
                former.as_ref().map_or_else(|| format!("new {} {name}", T::SECTION), |one| one.id.clone());
            item.declare(&id, names);
        }
    }

    fn report<'a>(
        &'a self,
        caller: &'a Caller,
        stages: Stages<'a>,
        plan: &'a mut Plan,
    ) -> BoxFuture<'a, Result> {
        Box::pin(async move {
            plan.problems.extend_from_slice(&self.problems);
            for wanted in &self.wanted {
                wanted.report(caller, stages, plan).await?;
                // A flow's tests take time, in which this thread serves no other request.
                tokio::task::yield_now().await;
            }
            let change = |name: &str, action, differences| Change {
                section: T::SECTION,
                name: name.to_owned(),
                action,
                differences,
            };
            plan.changes.extend(self.reordering().map(|order| change("", Action::Reorder, vec![order])));
            let action = if self.deletes_others { Action::Delete } else { Action::Keep };
            plan.changes.extend(self.others.iter().map(|(name, _)| change(name, action, Vec::new())));
            Ok(())
        })
    }

    fn deletions(&self) -> Vec<Deletion> {
        let Some(&kind) = T::KINDS.first().filter(|_| self.deletes_others) else { return Vec::new() };
        let deletion = |(name, other): &(String, Stored<T>)| Deletion {
            section: T::SECTION,
            name: name.clone(),
            thing: ThingId { kind, id: other.id.clone() },
        };
        self.others.iter().map(deletion).collect()
    }

    fn add_to_replay(&self, names: &mut Names, changes: &mut ReplayChanges) {
        let label = |name: &str| match name {
            "" => T::SECTION.to_owned(),
            name => format!("{} '{name}'", T::SECTION),
        };
        for Wanted { name, item, former, .. } in self.wanted.iter().filter(|wanted| wanted.action().is_some())
        {
            let id = former.as_ref().map(|former| former.id.as_str());
            let fields = changed_fields(item, former.as_ref());
            match with_known_ids(item.clone(), names).ok().and_then(|item| item.replay_change(id, &fields)) {
                Some(change) => {
                    item.declare(id.unwrap_or_default(), names);
                    changes.tried.push(change);
                }
                None => changes.not_tried.push(label(name)),
            }
        }
        if self.deletes_others {
            changes.not_tried.extend(self.others.iter().map(|(name, _)| label(name)));
        }
    }

    fn save<'a>(&'a self, run: &'a mut Run<'_>, names: &'a Names, pass: Pass) -> BoxFuture<'a, Result> {
        Box::pin(async move {
            if let Some(problem) = self.problems.first() {
                return Err(Problem::invalid(problem));
            }
            let items: Vec<&T> = self.wanted.iter().map(|wanted| &wanted.item).collect();
            for index in T::saving_order(&items) {
                if self.wanted[index].action().is_some() {
                    self.wanted[index].save(run, names, pass).await?;
                }
            }
            // By the second pass every item has its id.
            if pass == Pass::Second && self.reordering().is_some() {
                let listed = self.wanted.iter().filter_map(|wanted| wanted.former.as_ref());
                let all = listed.chain(self.others.iter().map(|(_, other)| other));
                let ids: Vec<String> = all.map(|stored| stored.id.clone()).collect();
                let reorder = T::reorder(run.caller, ids).boxed();
                let order: Vec<&String> = self.wanted.iter().map(|wanted| &wanted.name).collect();
                let mut changes = Changes::default();
                changes.compare(
                    audited_target::<T>("", None),
                    json!({ "order": self.stored_order }),
                    json!({ "order": order }),
                );
                run.change("configuration/save", T::SECTION, "", names, changes, |_| reorder).await?;
            }
            Ok(())
        })
    }

    fn delete<'a>(
        &'a self,
        run: &'a mut Run<'_>,
        names: &'a Names,
    ) -> BoxFuture<'a, Result<Option<Problem>>> {
        Box::pin(async move {
            let mut refusal = None;
            for (name, other) in if self.deletes_others { &self.others[..] } else { &[] } {
                let delete = T::delete(run.caller, other.id.clone()).boxed();
                let changes = audited_changes(name, Some(other), None);
                match run.change("configuration/delete", T::SECTION, name, names, changes, |_| delete).await {
                    Err(problem) if problem.is_transient() => return Err(problem),
                    outcome => refusal = outcome.err().or(refusal),
                }
            }
            Ok(refusal)
        })
    }
}

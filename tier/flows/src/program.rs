//! A flow that is ready to run.

use crate::answer::Addresses;
use crate::check::uses::Uses;
use crate::expression::Expression;
use crate::format::Step;
use crate::run::Place;
use crate::{Fault, Flow};
use std::collections::BTreeMap;

/// A pattern for an e-mail address has about a third of this.
const QUICK_PATTERNS_SIZE_MAX: usize = 500;

/// A flow with its sub-flows and their parsed expressions.
#[derive(Debug)]
pub struct Program {
    main: Flow,
    /// Keyed by the name that the calling step uses.
    sub_flows: BTreeMap<String, Flow>,
    expressions: BTreeMap<String, Result<Expression, Fault>>,
    pub(crate) addresses: Addresses,
    /// Whether a step reads the contact, which a run must then keep up to date.
    pub reads_contact: bool,
    /// Whether a question asks for a date, so that the facts need the time.
    pub asks_dates: bool,
}

impl Program {
    /// Compiles flows without checking them. An invalid step fails when a run reaches it.
    #[must_use]
    pub fn new(main: Flow, sub_flows: BTreeMap<String, Flow>, addresses: Addresses) -> Self {
        let mut expressions = BTreeMap::new();
        let mut reads_contact = false;
        let mut asks_dates = false;
        for step in sub_flows.values().chain([&main]).flat_map(|flow| &flow.steps) {
            let uses = Uses::of(step);
            asks_dates |= uses.needs_time;
            reads_contact |= uses.texts.iter().any(|text| text.contains("contact."));
            for source in uses.expressions {
                let read = expressions.entry(source.to_owned()).or_insert_with(|| Expression::read(source));
                reads_contact |= read.as_ref().is_ok_and(Expression::reads_contact);
            }
        }
        Self { main, sub_flows, expressions, addresses, reads_contact, asks_dates }
    }

    /// Compiles a flow with the sub-flows that `find` has by their names.
    #[must_use]
    pub fn among<'a>(main: Flow, find: impl Fn(&str) -> Option<&'a Flow>, addresses: Addresses) -> Self {
        let sub_flows = Self::sub_flows_among(&main, find);
        Self::new(main, sub_flows, addresses)
    }

    /// Those sub-flows, for [`Self::new`].
    #[must_use]
    pub fn sub_flows_among<'a>(
        main: &Flow,
        find: impl Fn(&str) -> Option<&'a Flow>,
    ) -> BTreeMap<String, Flow> {
        let mut sub_flows = BTreeMap::new();
        let mut open = crate::check::sub_flows(main);
        while let Some(name) = open.pop_first() {
            if let Some(flow) = find(&name)
                && sub_flows.insert(name, flow.clone()).is_none()
            {
                open.extend(crate::check::sub_flows(flow));
            }
        }
        sub_flows
    }

    /// The size of all its patterns. Each evaluation compiles its pattern again.
    pub(crate) fn patterns_size(&self) -> usize {
        self.expressions.values().flatten().map(|expression| expression.patterns_size).sum()
    }

    /// Whether a step may take more than a few milliseconds.
    #[must_use]
    pub fn is_slow(&self) -> bool {
        self.patterns_size() > QUICK_PATTERNS_SIZE_MAX
    }

    /// The flow that runs start in.
    #[must_use]
    pub fn main(&self) -> &Flow {
        &self.main
    }

    /// A sub-flow; for the empty name, the main one.
    pub(crate) fn flow(&self, name: &str) -> Option<&Flow> {
        if name.is_empty() { Some(&self.main) } else { self.sub_flows.get(name) }
    }

    /// The step at a place.
    #[must_use]
    pub fn step(&self, place: &Place) -> Option<&Step> {
        self.flow(&place.flow)?.step(&place.step)
    }

    /// An expression of one of its steps.
    pub(crate) fn expression(&self, source: &str) -> Result<&Expression, Fault> {
        self.expressions[source].as_ref().map_err(Fault::clone)
    }
}

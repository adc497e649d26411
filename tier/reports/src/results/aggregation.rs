//! Adds stored aggregates into the groups of a query's result.

use super::groups::{Groups, TOTAL};
use super::plan::Read;
use crate::aggregates::{Aggregate, Keys, Part, Sections, Tally};
use crate::dictionary::{Formula, Series};
use crate::selection::{Condition, Selection, values_in};
use crate::timeline::Timeline;
use crate::{Dimension, GROUPINGS_MAX};
use messages::Result;
use messages::reporting::facts::Fact;
use std::collections::BTreeMap;

/// A series that some measure needs.
#[derive(Default)]
struct Tallies {
    keeps_distribution: bool,
    /// By the group's number, up to the last that has values.
    of_groups: Vec<Tally>,
}

/// A cell that counts in a group.
struct Target {
    cell: usize,
    group: usize,
}

/// A grouping other than time, within one aggregate.
struct Grouped<'a> {
    position: usize,
    keys: Keys<'a>,
    /// For each name: one code, or one for each tag.
    codes: Vec<Vec<i64>>,
}

/// The running totals of a query for one period.
pub(super) struct Aggregation {
    pub(super) timeline: Timeline,
    pub(super) groupings: Vec<Dimension>,
    pub(super) groups: Groups,
    series: BTreeMap<Series, Tallies>,
}

impl Aggregation {
    pub(super) fn new(
        timeline: Timeline,
        groupings: &[Dimension],
        formulas: &[Formula],
        rows_max: usize,
    ) -> Self {
        let mut series: BTreeMap<Series, Tallies> = BTreeMap::new();
        for formula in formulas {
            series.entry(formula.subject()).or_default().keeps_distribution |= formula.needs_distribution();
            for other in formula.divisor().into_iter().chain([formula.subject().every_fact()]) {
                series.entry(other).or_default();
            }
        }
        let groups = Groups::new(timeline.time.clone(), rows_max);
        let mut aggregation = Self { timeline, groupings: groupings.to_vec(), groups, series };
        if aggregation.is_by_time_alone() {
            for slot in &aggregation.timeline.slots {
                aggregation.groups.number(slot.codes, slot);
            }
        }
        aggregation
    }

    pub(super) fn is_by_time_alone(&self) -> bool {
        !self.groupings.is_empty() && self.groupings.iter().all(|grouping| grouping.is_time())
    }

    /// Whether this kind of fact has all the groupings. If not, it counts only in the total.
    pub(super) fn has_rows_of(&self, fact: Fact) -> bool {
        let has = |grouping: &Dimension| grouping.is_time() || Dimension::of(fact).contains(grouping);
        !self.groupings.is_empty() && self.groupings.iter().all(has)
    }

    /// The dimensions that a grouping set must have.
    pub(super) fn needs(&self, fact: Fact, selection: &Selection) -> Vec<Dimension> {
        let grouped = self.groupings.iter().filter(|grouping| !grouping.is_time() && self.has_rows_of(fact));
        grouped.copied().chain(selection.dimensions()).collect()
    }

    pub(super) fn needs_distributions(&self, fact: Fact) -> bool {
        self.series.iter().any(|(series, tallies)| tallies.keeps_distribution && series.fact() == fact)
    }

    /// A series' values in a group, if it has any.
    pub(super) fn tally(&self, series: Series, group: usize) -> Option<&Tally> {
        self.series.get(&series)?.of_groups.get(group).filter(|tally| tally.count > 0)
    }

    pub(super) fn add(&mut self, aggregate: &Aggregate, read: &Read, selection: &Selection) -> Result {
        let set = read.set;
        let sections = Sections::of(aggregate, set)?;
        let slots = sections
            .positions
            .iter()
            .copied()
            .map(read.slots_of(aggregate.began_at, &self.timeline))
            .collect();
        let targets = self.targets(&sections, slots, set.fact, selection)?;
        if targets.is_empty() {
            return Ok(());
        }
        let own = Series::of(set.fact);
        let mut parts: Vec<Part<'_>> = Vec::with_capacity(sections.positions.len());
        for (series, tallies) in self.series.range_mut(own[0]..=own[own.len() - 1]) {
            parts.clear();
            sections.read_parts(*series, &mut parts)?;
            tallies.of_groups.resize_with(self.groups.all.len(), Tally::default);
            for Target { cell, group } in &targets {
                let Some(part) = parts.get(*cell) else { break };
                tallies.of_groups[*group].add(*part, tallies.keeps_distribution);
            }
        }
        Ok(())
    }

    fn targets(
        &mut self,
        sections: &Sections<'_>,
        mut slots: Vec<Option<usize>>,
        fact: Fact,
        selection: &Selection,
    ) -> Result<Vec<Target>> {
        for condition in &selection.required {
            keep_any(&mut slots, sections, std::slice::from_ref(condition))?;
        }
        if !selection.alternatives.is_empty() {
            keep_any(&mut slots, sections, &selection.alternatives)?;
        }
        let has_rows = self.has_rows_of(fact);
        let grouped = if has_rows { self.grouped(sections, selection)? } else { Vec::new() };
        let mut targets = Vec::new();
        let mut combinations: Vec<[i64; GROUPINGS_MAX]> = Vec::new();
        for (cell, slot) in slots.into_iter().enumerate() {
            let Some(slot) = slot.map(|number| &self.timeline.slots[number]) else { continue };
            targets.push(Target { cell, group: TOTAL });
            combinations.clear();
            combinations.extend(has_rows.then_some(slot.codes));
            for Grouped { position, keys, codes } in &grouped {
                let previous = combinations.len();
                for (index, code) in (0..previous)
                    .flat_map(|index| codes[keys.indexes[cell]].iter().map(move |code| (index, code)))
                {
                    let mut combination = combinations[index];
                    combination[*position] = *code;
                    combinations.push(combination);
                }
                combinations.drain(..previous);
            }
            let groups = combinations.iter().filter_map(|codes| self.groups.number(*codes, slot));
            targets.extend(groups.map(|group| Target { cell, group }));
        }
        Ok(targets)
    }

    fn grouped<'a>(&mut self, sections: &Sections<'a>, selection: &Selection) -> Result<Vec<Grouped<'a>>> {
        let mut grouped = Vec::new();
        for (position, dimension) in self.groupings.iter().enumerate().filter(|(_, it)| !it.is_time()) {
            let keys = sections.keys(*dimension)?;
            let codes_of = |name: &&str| {
                // When filtering by tag, the other tags of the matching legs get no rows.
                let is_asked = |value: &&str| {
                    let mut conditions = selection.on(*dimension).peekable();
                    conditions.peek().is_none() || conditions.any(|condition| condition.holds(value))
                };
                let values = values_in(*dimension, name).filter(is_asked);
                values.map(|value| i64::from(self.groups.keys.number(value))).collect()
            };
            let codes = keys.names.iter().map(codes_of).collect();
            grouped.push(Grouped { position, keys, codes });
        }
        Ok(grouped)
    }
}

/// Leaves out the cells for which none of some conditions holds.
fn keep_any(slots: &mut [Option<usize>], sections: &Sections<'_>, conditions: &[Condition]) -> Result {
    let mut kept = vec![false; slots.len()];
    for condition in conditions {
        let keys = sections.keys(condition.dimension)?;
        let holds: Vec<bool> = keys.names.iter().map(|name| condition.holds(name)).collect();
        kept.iter_mut().zip(keys.indexes).for_each(|(is_kept, index)| *is_kept |= holds[index]);
    }
    slots.iter_mut().zip(kept).for_each(|(slot, is_kept)| *slot = slot.filter(|_| is_kept));
    Ok(())
}

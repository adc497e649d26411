//! Reads and writes a person's skills as `name:level`.

use crate::imports::cells;
use crate::imports::sheet::tidy;
use crate::imports::shown::shown;
use crate::people::Skill;
use messages::base::limits;
use messages::staff::people::fold;
use messages::wording;
use std::collections::HashMap;
use web_base::{Problem, Result};

/// The cluster's limits, which a preview must know too.
const SKILLS_MAX: usize = 64;
const NAME_BYTES_MAX: usize = 64;
/// The level of a new skill that a cell names without one.
const LEVEL_DEFAULT: u32 = 50;

/// Each skill as `name:level`, by name.
pub(in crate::imports) fn written(skills: &[Skill]) -> Vec<String> {
    let mut texts: Vec<String> =
        skills.iter().map(|Skill { name, level }| format!("{name}:{level}")).collect();
    texts.sort();
    texts
}

/// The spellings of a domain's skills. Routing tells `Spanish` from `spanish`, but people who fill in a file do not.
#[derive(Default)]
pub(super) struct SkillNames(HashMap<String, Vec<String>>);

impl SkillNames {
    pub(super) fn learn(&mut self, skills: &[Skill]) {
        for Skill { name, .. } in skills {
            let spellings = self.0.entry(fold(name)).or_default();
            if !spellings.contains(name) {
                spellings.push(name.clone());
            }
        }
    }

    /// The skills that a row's cells give in place of the present ones. Those that stay keep their order.
    pub(super) fn read(&self, typed: &[&str], present: &[Skill]) -> Result<Vec<Skill>> {
        match typed {
            [] => return Ok(present.to_vec()),
            [cell] if *cell == tidy(&cells::joined(&written(present))) => return Ok(present.to_vec()),
            [cell] if cells::says_none(cell) && !self.knows(cell) => return Ok(Vec::new()),
            _ => {}
        }
        let is_known = |item: &str| {
            let (name, level) = self.name_and_level(item);
            self.knows(name) && level.is_none_or(|level| cells::up_to_hundred(level).is_some())
        };
        let items: Vec<&str> = typed.iter().flat_map(|cell| cells::split(cell, is_known)).collect();
        limits::count("skills", items.len(), SKILLS_MAX)?;
        if items.is_empty() {
            return Ok(present.to_vec());
        }
        let mut skills: Vec<Skill> = Vec::new();
        for item in items {
            let skill = self.skill(item, present)?;
            match skills.iter().find(|earlier| self.are_same(&earlier.name, &skill.name)) {
                Some(earlier) if earlier.level != skill.level => return Err(two_levels(&skill.name)),
                Some(_) => {}
                None => skills.push(skill),
            }
        }
        skills
            .sort_by_key(|skill| present.iter().position(|own| own.name == skill.name).unwrap_or(usize::MAX));
        Ok(skills)
    }

    fn knows(&self, name: &str) -> bool {
        self.0.contains_key(&fold(name))
    }

    /// Two spellings are two skills only if the domain has both already.
    fn are_same(&self, one: &str, other: &str) -> bool {
        one == other || !self.knows(one) && fold(one) == fold(other)
    }

    fn skill(&self, item: &str, present: &[Skill]) -> Result<Skill> {
        let (name, level) = self.name_and_level(item);
        let name = self.spelling(name, present)?;
        let level = match level {
            Some(typed) => cells::up_to_hundred(typed).ok_or_else(|| not_a_skill(item))?,
            None => present.iter().find(|own| own.name == name).map_or(LEVEL_DEFAULT, |own| own.level),
        };
        // A number alone is a level that a comma has cut off.
        if !self.knows(&name) && !name.contains(char::is_alphabetic) {
            return Err(not_a_skill(item));
        }
        if name.len() > NAME_BYTES_MAX {
            let name = shown(&name);
            return Err(Problem::wrong(wording!(
                "import_long_skill",
                "the name of the skill '{name}' is too long: shorten it, or put commas between several skills",
                name
            )));
        }
        Ok(Skill { name, level })
    }

    /// Reads `es:80`, `es=80` and `es (80)`. `es 80` needs a known skill, because `Tier 2` is a name.
    fn name_and_level<'a>(&self, item: &'a str) -> (&'a str, Option<&'a str>) {
        if self.knows(item) {
            return (item, None);
        }
        let is_number = |text: &str| cells::whole_number(text.trim_end_matches('%')).is_some();
        let after_sign = item.rsplit_once([':', '=']);
        let in_brackets = || item.strip_suffix(')')?.rsplit_once('(').filter(|(_, level)| is_number(level));
        let after_space =
            || item.rsplit_once(' ').filter(|(name, level)| self.knows(name) && is_number(level));
        match after_sign.or_else(in_brackets).or_else(after_space) {
            Some((name, level)) => (name.trim(), Some(level.trim()).filter(|level| !level.is_empty())),
            None => (item, None),
        }
    }

    /// The exact name if the domain has it, or else the person's own spelling, or else the domain's.
    fn spelling(&self, typed: &str, present: &[Skill]) -> Result<String> {
        let Some(spellings) = self.0.get(&fold(typed)) else { return Ok(limits::name("name", typed)?) };
        let exact = spellings.iter().find(|name| *name == typed);
        let own = || spellings.iter().find(|name| present.iter().any(|own| own.name == **name));
        Ok(exact.or_else(own).unwrap_or(&spellings[0]).clone())
    }
}

fn not_a_skill(item: &str) -> Problem {
    let typed = shown(item);
    Problem::wrong(wording!(
        "import_no_skill",
        "'{typed}' is not a skill with a level: write a name and a whole number from 1 to 100, as in billing:80",
        typed
    ))
}

fn two_levels(name: &str) -> Problem {
    Problem::wrong(wording!("import_skill_twice", "the skill '{name}' has two levels: keep one", name))
}

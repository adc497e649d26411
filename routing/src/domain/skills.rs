//! Numbers skills and the sets of them that conversations require, and checks which agents meet them.

use super::{Agent, Asked, Domain};
use crate::criteria::Skill;
use crate::criteria::limits::{CLASSES_MAX, SKILLS_MAX};
use crate::{Points, Rejected};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A skill: its place among the names that the domain knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(crate) struct SkillNo(pub(crate) u16);

/// A skill at a level.
pub(crate) type Level = (SkillNo, u8);

/// Skills at levels, each once, in the order of their numbers.
pub(crate) type Levels = Box<[Level]>;

/// Bits of a [`mask`]: what is left of a word beside those of the channels.
pub(crate) const SKILL_BITS: u16 = 56;

/// A bit per skill; skills whose numbers differ by [`SKILL_BITS`] share one. What lacks a bit lacks the skill.
pub(crate) fn mask(levels: &[Level]) -> u64 {
    levels.iter().fold(0, |mask, (skill, _)| mask | 1 << (skill.0 % SKILL_BITS))
}

/// Whether an agent who has these meets what is required.
pub(crate) fn meets(has: &[Level], required: &[Level]) -> bool {
    required.iter().all(|(skill, least)| {
        has.binary_search_by_key(skill, |(skill, _)| *skill).is_ok_and(|place| has[place].1 >= *least)
    })
}

/// A set of required skills, with a weight of its own where a conversation has one. Numbers serve the lines of waiting conversations alone: they are neither stored
/// nor the same on every replica. 0 requires nothing and weighs what its channel does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct ClassNo(pub(crate) u32);

impl ClassNo {
    /// What requires nothing and has no weight of its own.
    pub(crate) const PLAIN: ClassNo = ClassNo(0);
}

#[derive(Debug, Clone)]
struct Class {
    required: Levels,
    /// The [`mask`] of what is required.
    mask: u64,
    weight: Option<Points>,
    users: usize,
}

/// The distinct combinations of required skills and weight in the steps of live conversations. Derived.
#[derive(Debug, Clone, Default)]
pub(crate) struct Classes {
    /// By their own weight, then by what they require.
    numbers: BTreeMap<Option<Points>, BTreeMap<Levels, ClassNo>>,
    classes: Vec<Class>,
    free: Vec<ClassNo>,
}

impl Classes {
    /// How many there are.
    pub(crate) fn len(&self) -> usize {
        self.classes.len() - self.free.len()
    }

    /// Whether there is none with a weight of its own.
    pub(crate) fn weigh_as_channels(&self) -> bool {
        self.numbers.last_key_value().is_none_or(|(weight, _)| weight.is_none())
    }

    fn find(&self, required: &[Level], weight: Option<Points>) -> Option<ClassNo> {
        self.numbers.get(&weight)?.get(required).copied()
    }

    /// Whether a conversation already requires these skills with this weight.
    pub(crate) fn is_known(&self, required: &[Level], weight: Option<Points>) -> bool {
        required.is_empty() && weight.is_none() || self.find(required, weight).is_some()
    }

    /// The class number for these requirements and this per-conversation weight.
    pub(crate) fn of(&self, required: &[Level], weight: Option<Points>) -> ClassNo {
        if required.is_empty() && weight.is_none() {
            return ClassNo::PLAIN;
        }
        self.find(required, weight).expect("a live conversation's steps are counted")
    }

    /// The own weight of those in a class; `None`: their channel's.
    pub(crate) fn weight(&self, class: ClassNo) -> Option<Points> {
        match class {
            ClassNo::PLAIN => None,
            ClassNo(number) => self.classes[number as usize - 1].weight,
        }
    }

    /// What a class requires.
    pub(crate) fn required(&self, class: ClassNo) -> &[Level] {
        match class {
            ClassNo::PLAIN => &[],
            ClassNo(number) => &self.classes[number as usize - 1].required,
        }
    }

    /// Whether an agent with this skill [`mask`] lacks a skill that the class requires. It reads neither skill list,
    /// because an agent who looks for work passes many unsuitable classes.
    pub(crate) fn lack(&self, class: ClassNo, able: u64) -> bool {
        match class {
            ClassNo::PLAIN => false,
            ClassNo(number) => self.classes[number as usize - 1].mask & !able != 0,
        }
    }

    /// One more requires these with this weight.
    pub(crate) fn count(&mut self, required: &[Level], weight: Option<Points>) {
        if required.is_empty() && weight.is_none() {
            return;
        }
        if let Some(ClassNo(number)) = self.find(required, weight) {
            self.classes[number as usize - 1].users += 1;
            return;
        }
        let class = Class { required: required.into(), mask: mask(required), weight, users: 1 };
        let number = if let Some(free) = self.free.pop() {
            self.classes[free.0 as usize - 1] = class;
            free
        } else {
            self.classes.push(class);
            ClassNo(u32::try_from(self.classes.len()).expect("bounded by the limits of a domain"))
        };
        self.numbers.entry(weight).or_default().insert(required.into(), number);
    }

    /// One less does.
    pub(crate) fn discount(&mut self, required: &[Level], weight: Option<Points>) {
        let Some(number) = self.find(required, weight) else { return };
        let class = &mut self.classes[number.0 as usize - 1];
        class.users -= 1;
        if class.users == 0 {
            (class.required, class.mask) = (Levels::default(), 0);
            if let Some(same) = self.numbers.get_mut(&weight) {
                same.remove(required);
                if same.is_empty() {
                    self.numbers.remove(&weight);
                }
            }
            self.free.push(number);
        }
    }
}

impl Agent {
    /// Whether it has what is required.
    pub(crate) fn meets(&self, required: &[Level]) -> bool {
        required.is_empty() || meets(&self.skills, required)
    }
}

impl Domain {
    /// The number of a skill that an agent has or had.
    pub(crate) fn skill(&self, name: &str) -> Option<SkillNo> {
        self.index.0.skills.get(name).copied()
    }

    /// Makes the index of names again.
    pub(super) fn index_skills(&mut self) {
        let numbered = self.skills.iter().zip(0..);
        self.index.0.skills = numbered.map(|(name, number)| (name.clone(), SkillNo(number))).collect();
    }

    /// Refuses skills of which more are new than the domain has room for.
    pub(crate) fn check_skills(&self, skills: &[Skill]) -> Result<(), Rejected> {
        let new = skills.iter().filter(|skill| self.skill(&skill.name).is_none()).count();
        if self.skills.len() + new > SKILLS_MAX {
            return Err(Rejected::Full {
                what: "the list of skills that the domain knows".to_owned(),
                limit: SKILLS_MAX as u64,
                remedy: "use names that are known".to_owned(),
            });
        }
        Ok(())
    }

    /// The number of a skill; a name that is new becomes known. There is room: see [`Domain::check_skills`].
    pub(crate) fn learn(&mut self, name: &str) -> SkillNo {
        if let Some(known) = self.skill(name) {
            return known;
        }
        let number = SkillNo(u16::try_from(self.skills.len()).expect("bounded by the limit of a domain"));
        self.skills.push(name.to_owned());
        self.index.0.skills.insert(name.to_owned(), number);
        number
    }

    /// A skill at a level as the world knows it.
    pub(crate) fn skill_view(&self, (skill, level): Level) -> Skill {
        let name = self.skills.get(usize::from(skill.0)).cloned().unwrap_or_default();
        Skill { name, level }
    }

    /// What an agent has, in the order of names.
    pub(crate) fn skills_view(&self, agent: &Agent) -> Vec<Skill> {
        let mut skills: Vec<Skill> = agent.skills.iter().map(|level| self.skill_view(*level)).collect();
        skills.sort_unstable();
        skills
    }

    /// Refuses what would need more classes than a domain may have: steps, and a weight of its own.
    pub(crate) fn check_classes(&self, steps: &[Asked], weight: Option<Points>) -> Result<(), Rejected> {
        let classes = &self.index.0.classes;
        // Once all steps have expired it requires nothing.
        let wanted = steps.iter().map(|asked| &*asked.required).chain([&[][..]]);
        let mut new: Vec<&[Level]> = wanted.filter(|required| !classes.is_known(required, weight)).collect();
        new.sort_unstable();
        new.dedup();
        if classes.len() + new.len() > CLASSES_MAX {
            return Err(Rejected::Full {
                what: "distinct sets of required skills, each with its own weights, in the domain".to_owned(),
                limit: CLASSES_MAX as u64,
                remedy: "ask for what others ask for, or try again when some have ended".to_owned(),
            });
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn levels(all: &[(u16, u8)]) -> Levels {
        all.iter().map(|(skill, level)| (SkillNo(*skill), *level)).collect()
    }

    #[test]
    fn all_that_is_required_must_be_there_at_its_level() {
        let has = levels(&[(1, 50), (3, 100), (57, 1)]);
        for (required, expected) in [
            (&[][..], true),
            (&[(1, 50)], true),
            (&[(1, 51)], false),
            (&[(1, 1), (3, 100)], true),
            (&[(2, 1)], false),
            (&[(1, 1), (2, 1)], false),
            (&[(57, 1)], true),
        ] {
            let required = levels(required);
            assert_eq!(meets(&has, &required), expected, "{required:?}");
            // The mask never excludes an agent who meets the requirements.
            assert!(!expected || mask(&has) & mask(&required) == mask(&required));
        }
    }

    #[test]
    fn a_class_exists_while_a_conversation_requires_it() {
        let mut classes = Classes::default();
        let (a, b) = (levels(&[(1, 1)]), levels(&[(1, 2)]));
        classes.count(&a, None);
        classes.count(&b, None);
        classes.count(&a, None);
        assert_eq!(classes.len(), 2);
        let class = classes.of(&a, None);
        assert_ne!(class, classes.of(&b, None));
        assert_eq!(classes.required(class), &*a);
        let lacks = |able| (classes.lack(class, able), classes.lack(ClassNo::PLAIN, able));
        assert_eq!([0, mask(&a), mask(&a) | 1].map(lacks), [(true, false), (false, false), (false, false)]);
        classes.discount(&a, None);
        assert_eq!(classes.of(&a, None), class);
        classes.discount(&a, None);
        assert!(!classes.is_known(&a, None) && classes.is_known(&b, None) && classes.is_known(&[], None));
        classes.count(&levels(&[(9, 9)]), None);
        assert_eq!(classes.of(&levels(&[(9, 9)]), None), class, "its number is used again");
        assert_eq!(classes.of(&[], None), ClassNo::PLAIN);
        classes.discount(&levels(&[(7, 7)]), None);
        assert_eq!(classes.len(), 2, "nobody required that");
    }

    #[test]
    fn the_same_skills_with_another_weight_are_another_class() {
        let mut classes = Classes::default();
        let (a, ten) = (levels(&[(1, 1)]), Some(Points(10)));
        classes.count(&a, None);
        assert!(classes.weigh_as_channels() && !classes.is_known(&a, ten) && !classes.is_known(&[], ten));
        classes.count(&a, ten);
        classes.count(&[], ten);
        assert!(!classes.weigh_as_channels() && classes.len() == 3);
        assert_ne!(classes.of(&a, ten), classes.of(&a, None));
        assert_eq!([&a, &levels(&[])].map(|of| classes.weight(classes.of(of, ten))), [ten, ten]);
        assert_eq!(classes.weight(classes.of(&a, None)), None);
        classes.discount(&a, ten);
        classes.discount(&[], ten);
        assert!(classes.weigh_as_channels() && classes.len() == 1);
    }
}

//! The size of a pattern of `matches()`, which decides the memory and the time that it takes.

use regex_syntax::hir::{Class, Hir, HirKind};

/// The ranges of a class that take as much memory as one `.`. With its 800 ranges, `\w` counts about 50 times.
const RANGES_PER_CHARACTER: usize = 16;

/// The characters of a pattern with its repeats written out. The pattern is not compiled for this.
pub(super) fn size(pattern: &str) -> Result<usize, String> {
    regex_syntax::parse(pattern).map(|tree| size_of(&tree)).map_err(|error| error.to_string())
}

fn size_of(tree: &Hir) -> usize {
    match tree.kind() {
        HirKind::Empty | HirKind::Look(_) | HirKind::Class(Class::Bytes(_)) => 1,
        HirKind::Literal(literal) => String::from_utf8_lossy(&literal.0).chars().count(),
        HirKind::Class(Class::Unicode(class)) => (class.ranges().len() / RANGES_PER_CHARACTER).max(1),
        HirKind::Repetition(repeat) => {
            size_of(&repeat.sub).saturating_mul(repeat.max.unwrap_or(repeat.min).max(1) as usize)
        }
        HirKind::Capture(group) => size_of(&group.sub).saturating_add(1),
        HirKind::Concat(parts) | HirKind::Alternation(parts) => {
            parts.iter().map(size_of).fold(0, usize::saturating_add)
        }
    }
}

//! Protects exported cells against formula injection, and removes that protection from imported cells.

/// The characters at which a spreadsheet of another locale starts a cell.
const CELL_ENDS: [char; 4] = [';', '\t', '\r', '\n'];

/// Leading apostrophes are skipped, so that a text which looks guarded is guarded again and survives a round trip.
fn is_formula(part: &str) -> bool {
    part.trim_start_matches(|c: char| c.is_whitespace() || c == '"' || c == '\'')
        .starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

fn guard_at(cell: &str, ends: impl Fn(char) -> bool) -> String {
    let guard = |part: &str| if is_formula(part) { format!("'{part}") } else { part.to_owned() };
    cell.split_inclusive(ends).map(guard).collect()
}

/// Puts an apostrophe before all that a spreadsheet could take for a formula, in a file with commas.
#[must_use]
pub fn guard(cell: &str) -> String {
    guard_at(cell, |c| CELL_ENDS.contains(&c))
}

/// Like [`guard`], for a file with another separator, where cells with a comma are not quoted.
pub(super) fn guard_commas_too(cell: &str) -> String {
    guard_at(cell, |c| c == ',' || CELL_ENDS.contains(&c))
}

/// The reverse of [`guard`].
#[must_use]
pub fn unguard(cell: &str) -> String {
    let parts = cell.split_inclusive(CELL_ENDS);
    parts.map(|part| part.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(part)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_is_a_formula() {
        for (cell, written) in
            [("=1+1", "'=1+1"), (" @a", "' @a"), ("a;-2", "a;'-2"), ("\t+1", "\t'+1"), ("a-b = c", "a-b = c")]
        {
            assert_eq!(guard(cell), written);
        }
        assert_eq!(guard_commas_too("a,=1;=2"), "a,'=1;'=2");
    }

    proptest::proptest! {
        #[test]
        fn a_guarded_cell_comes_back(cell in "[a'\"=+; \n]{0,12}") {
            proptest::prop_assert_eq!(unguard(&guard(&cell)), cell);
        }
    }
}

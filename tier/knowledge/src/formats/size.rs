//! Limits what is made from a text's Markdown.
//!
//! All of it grows in step with the text, with two exceptions. The parser fills each row of a table up to the width of
//! its head, and it visits every open list and quotation for each line.

/// The most cells of all tables of a text. An article of the greatest length can fill no more.
pub const TABLE_CELLS_MAX: usize = 50_000;

/// The most that a text's lines times its deepest nesting may be.
const NESTED_LINES_MAX: usize = 10_000_000;

/// Whether a text is beyond either limit. It needs no parser.
pub fn is_too_large(markdown: &str) -> bool {
    is_nested_too_deeply(markdown) || has_too_many_cells(markdown)
}

/// Each level needs at least one character at the start of a line, so their number bounds the depth.
pub fn is_nested_too_deeply(markdown: &str) -> bool {
    let may_nest = |byte: &u8| byte.is_ascii_digit() || b"> \t-+*.)".contains(byte);
    let lines = markdown.split(['\n', '\r']);
    let depth = lines.clone().map(|line| line.bytes().take_while(may_nest).count()).max().unwrap_or(0);
    depth.saturating_mul(lines.count()) > NESTED_LINES_MAX
}

/// It may count lines that are no rows.
pub(super) fn has_too_many_cells(markdown: &str) -> bool {
    let (mut cells, mut columns) = (0, 0);
    for line in markdown.replace("\r\n", "\n").split(['\n', '\r']) {
        let content = line.trim_matches([' ', '\t']);
        columns = if content.is_empty() { 0 } else { columns.max(columns_of_delimiter_row(content)) };
        cells += columns;
    }
    cells > TABLE_CELLS_MAX
}

/// For the row below a table's head, such as `| --- | :-: |`, also within a quotation. Otherwise 0.
fn columns_of_delimiter_row(line: &str) -> usize {
    let is_delimiter_row =
        line.contains('|') && line.chars().all(|sign| "|-:>".contains(sign) || sign.is_whitespace());
    if is_delimiter_row { line.split('|').filter(|cell| cell.contains('-')).count() } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::formats::{to_html, to_plain_text};

    fn table(prefix: &str, columns: usize, rows: usize, line_end: &str) -> String {
        let lines = [vec!["|a".repeat(columns), "|-".repeat(columns)], vec!["|x".to_owned(); rows]].concat();
        lines.iter().map(|line| format!("{prefix}{line}{line_end}")).collect()
    }

    #[test]
    fn a_text_counts_with_the_work_that_it_would_give_the_parser() {
        for (what, markdown, expected) in [
            ("a long price list", table("", 8, 3_000, "\n"), false),
            ("text after a wide table", table("", 400, 2, "\n") + &"\nword\n".repeat(5_000), false),
            ("short rows under a wide head", table("", 400, 600, "\n"), true),
            ("with Windows' line ends", table("", 400, 600, "\r\n"), true),
            ("in a quotation", table("> ", 400, 600, "\n"), true),
            ("in a list", format!("- item\n\n{}", table("  ", 400, 600, "\n")), true),
            (
                "a long list with indented code",
                format!("- item\n{}code\n", " ".repeat(200)).repeat(400),
                false,
            ),
            ("many lines in deep lists", "1. ".repeat(10_000) + &"x\n".repeat(10_000), true),
            ("many small ones", (table("", 100, 100, "\n") + "\n").repeat(6), true),
        ] {
            assert_eq!(is_too_large(&markdown), expected, "{what}");
        }
    }

    /// Each text repeats a few pieces of syntax, which is what makes a parser's output outgrow its input.
    #[test]
    fn no_text_grows_beyond_a_multiple_of_its_length() {
        const PIECES: [&str; 20] = [
            "|",
            "|-",
            "|a",
            "|x\n",
            "\n",
            "\n\n",
            "> ",
            "- ",
            "1. ",
            "  ",
            "*",
            "[a]",
            "[a]: #b\n",
            "![",
            "](#b)",
            "`",
            "<",
            "# ",
            "\r",
            "&",
        ];
        for seed in 1..=300_u64 {
            let mut state = seed.wrapping_mul(0x9e37_79b9_7f4a_7c15);
            let mut below = |limit: usize| {
                state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                (state >> 33) as usize % limit
            };
            let (columns, mut markdown) = (1 + below(600), String::new());
            while markdown.len() < 6_000 {
                markdown += &match below(4) {
                    0 => table(["", "> ", "  "][below(3)], columns, 0, "\n"),
                    _ => [PIECES[below(20)], PIECES[below(20)]].concat().repeat(1 + below(600)),
                };
            }
            let bytes_max = 40 * markdown.len() + 30 * TABLE_CELLS_MAX;
            assert!(to_html(&markdown, |_| None).len() <= bytes_max, "seed {seed}");
            assert!(to_plain_text(&markdown).len() <= bytes_max, "seed {seed}");
        }
    }
}

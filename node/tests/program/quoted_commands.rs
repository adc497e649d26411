//! Checks that every command quoted in messages, help and docs is valid, and that all output goes through one module.

use clap::Parser;
use clap::error::ErrorKind;
use commands::Cli;
use std::path::{Path, PathBuf};

/// Help breaks lines of more than 100 characters; commands are indented by two.
const WIDTH_MAX: usize = 98;

/// A text that people read, with where it stands.
struct Text {
    place: String,
    text: String,
    /// A command's name alone may stand for it.
    prose: bool,
}

fn files(under: &Path, extension: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir(under).expect("a folder").map(|entry| entry.expect("an entry")) {
        let path = entry.path();
        if path.is_dir() {
            found.extend(files(&path, extension));
        } else if path.extension().is_some_and(|is| is == extension) {
            found.push(path);
        }
    }
    found.sort();
    found
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the workspace").to_owned()
}

/// The texts of a Rust file: its literals, and its doc comments, of which clap makes help.
fn texts(source: &str, place: &str) -> Vec<Text> {
    let mut found = Vec::new();
    let mut rest = source;
    while let Some(at) = rest.find(['"', '\'', '/']) {
        let raw = rest[..at].ends_with("r#").then_some("\"#").or(rest[..at].ends_with('r').then_some("\""));
        let (start, after) = rest[at..].split_at(1);
        rest = after;
        match start {
            "/" if after.starts_with('/') => {
                let (comment, more) = after.split_once('\n').unwrap_or((after, ""));
                let text = comment.trim_start_matches(['/', '!']).to_owned();
                found.push(Text { place: place.to_owned(), text, prose: true });
                rest = more;
            }
            // A character; else it is a lifetime.
            "'" => {
                let escaped = after.starts_with('\\');
                let end =
                    after.char_indices().skip(if escaped { 2 } else { 1 }).find(|(_, one)| *one == '\'');
                if let Some((end, _)) = end.filter(|(end, _)| escaped || after[..*end].chars().count() == 1) {
                    rest = &after[end + 1..];
                }
            }
            "\"" => {
                let (text, more) = match raw {
                    Some(end) => after.split_once(end).map(|(text, more)| (text.to_owned(), more)),
                    None => literal(after),
                }
                .expect("a literal ends");
                found.push(Text { place: place.to_owned(), text, prose: false });
                rest = more;
            }
            _ => {}
        }
    }
    found
}

/// A literal's text from behind its first quote on, and what follows it.
fn literal(source: &str) -> Option<(String, &str)> {
    let mut text = String::new();
    let mut all = source.char_indices();
    while let Some((at, one)) = all.next() {
        match one {
            '"' => return Some((text, &source[at + 1..])),
            '\\' => match all.next()?.1 {
                'n' => text.push('\n'),
                '\n' => {
                    let rest = all.as_str().trim_start();
                    all = source.char_indices();
                    // Goes on behind the white space.
                    all.nth(source[..source.len() - rest.len()].chars().count() - 1);
                }
                other => text.push(other),
            },
            _ => text.push(one),
        }
    }
    None
}

/// The words of the first command, as a shell takes them; none where a quote does not end.
fn words(text: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut all = text.chars().peekable();
    while let Some(one) = all.next() {
        match one {
            '\'' | '"' => {
                let into = word.get_or_insert_default();
                loop {
                    match all.next()? {
                        end if end == one => break,
                        '\\' if one == '"' => into.extend(all.next()),
                        other => into.push(other),
                    }
                }
            }
            '\\' if all.next_if_eq(&'\n').is_some() => {}
            '\\' => word.get_or_insert_default().extend(all.next()),
            '|' | '>' | ';' | '&' | '(' | ')' | '\n' => break,
            '#' if word.is_none() => break,
            ' ' => words.extend(word.take()),
            other => word.get_or_insert_default().push(other),
        }
    }
    words.extend(word);
    Some(words)
}

/// How a command stands in a text.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// On a line of its own, or at the end of one.
    Line,
    /// In backticks.
    Sentence,
    /// In parentheses: texts of outcomes, which replicas store and compare, so that they cannot change.
    Aside,
}

/// The commands that a text names.
fn commands(text: &str) -> Vec<(&str, Place)> {
    let mut found = Vec::new();
    for (at, _) in text.match_indices("ctl ") {
        let at = if text[..at].ends_with("centralita ") { at - "centralita ".len() } else { at };
        let before = text[..at].chars().next_back();
        if before == Some('`') {
            found.extend(text[at..].split_once('`').map(|(command, _)| (command, Place::Sentence)));
        } else if text[at..].starts_with("centralita") && !before.is_some_and(char::is_alphanumeric) {
            found.push((&text[at..], if before == Some('(') { Place::Aside } else { Place::Line }));
        }
    }
    found
}

/// What stands for a value, in messages and in prose.
fn filled_in(word: &str) -> String {
    let placeholder = |text: &str| text.chars().all(|one| one.is_ascii_alphanumeric() || one == '_');
    let mut filled = String::new();
    let mut rest = word;
    while let Some((before, after)) = rest.split_once('{') {
        match after.split_once('}') {
            Some((inside, more)) if placeholder(inside) => {
                filled.push_str(before);
                filled.push('1');
                rest = more;
            }
            _ => {
                filled.push_str(before);
                filled.push('{');
                rest = after;
            }
        }
    }
    filled.push_str(rest);
    let capitals = filled.len() > 1 && filled.chars().all(|one| one.is_ascii_uppercase());
    if capitals || filled == "N" { "1".to_owned() } else { filled }
}

/// Why a command cannot be run.
fn wrong(command: &str, name_is_enough: bool) -> Option<String> {
    let Some(words) = words(command) else { return Some("a quote does not end".to_owned()) };
    let words = words.iter().map(|word| filled_in(word)).skip_while(|word| word == "centralita");
    let error = Cli::try_parse_from(std::iter::once("centralita".to_owned()).chain(words)).err()?;
    let only_named = matches!(
        error.kind(),
        ErrorKind::MissingRequiredArgument
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand
            | ErrorKind::MissingSubcommand
    );
    let fine = error.kind() == ErrorKind::DisplayHelp || (name_is_enough && only_named);
    (!fine).then(|| error.to_string())
}

#[test]
fn every_command_that_a_text_names_can_be_run() {
    let root = root();
    let mut texts_found = Vec::new();
    for part in [
        "node/ctl/src",
        "node/library/src",
        "tier/web/commands/src",
        "actors/src",
        "consensus/src",
        "routing/src",
        "simulator/src",
    ] {
        for file in files(&root.join(part), "rs") {
            let source = std::fs::read_to_string(&file).expect("a source");
            texts_found.extend(texts(&source, &file.display().to_string()));
        }
    }
    let mut pages = files(&root.join("docs"), "md");
    // Decisions tell what was true when they were made.
    pages.retain(|page| !page.starts_with(root.join("docs/contribute/decisions")));
    pages.push(root.join("README.md"));
    for page in pages {
        let text = std::fs::read_to_string(&page).expect("a page");
        texts_found.push(Text { place: page.display().to_string(), text, prose: true });
    }
    let (mut seen, mut bad) = (0, Vec::new());
    for Text { place, text, prose } in &texts_found {
        for (command, stands) in commands(text) {
            seen += 1;
            let first = command.lines().next().unwrap_or_default();
            if !prose && stands == Place::Line && first.chars().count() > WIDTH_MAX {
                bad.push(format!("{place}: {first}\n    help breaks this line, maybe within quotes"));
            }
            let name_is_enough = stands == Place::Aside || *prose && stands == Place::Sentence;
            if let Some(why) = wrong(command, name_is_enough) {
                bad.push(format!("{place}: {first}\n    {}", why.lines().next().unwrap_or_default()));
            }
        }
    }
    assert!(seen > 200, "only {seen} commands were found");
    assert!(bad.is_empty(), "{} of {seen} commands cannot be run:\n{}", bad.len(), bad.join("\n"));
}

#[test]
fn everything_is_printed_in_one_place() {
    let folder = root().join("node/ctl/src");
    for file in files(&folder, "rs") {
        if file.ends_with("output.rs") {
            continue;
        }
        let source = std::fs::read_to_string(&file).expect("a source");
        assert!(
            !source.contains("print!(") && !source.contains("println!("),
            "{} prints by itself",
            file.display()
        );
    }
}

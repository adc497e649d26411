//! Imports point down: the modules of `store/`, of `messages/` and of the web crates form no cycle.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The most lines of a crate, without its unit tests. A larger one takes too much memory to compile.
const CRATE_LINES_MAX: usize = 50_000;

type Modules = BTreeMap<String, PathBuf>;
type Graph = BTreeMap<String, BTreeSet<String>>;

fn tier() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

/// The `src` folders of the crates directly within a folder.
fn sources_in(folder: &Path) -> Vec<PathBuf> {
    let sources = folder.read_dir().unwrap().map(|entry| entry.unwrap().path().join("src"));
    sources.filter(|source| source.is_dir()).collect()
}

/// The crates that make up the server. The command line is not among them.
fn web_sources() -> Vec<PathBuf> {
    let mut sources = sources_in(&tier().join("web"));
    sources.retain(|source| !source.ends_with("commands/src"));
    assert!(sources.len() >= 6, "too few crates were found");
    sources.push(tier().join("web/src"));
    sources
}

/// The text of a Rust file, or of all those below a folder, without the unit tests at their ends.
fn text(path: &Path) -> String {
    match path.read_dir() {
        Ok(entries) => entries.map(|entry| text(&entry.unwrap().path())).collect(),
        Err(_) if path.extension().is_none_or(|ending| ending != "rs") => String::new(),
        Err(_) => {
            let whole = std::fs::read_to_string(path).unwrap();
            whole.split("#[cfg(test)]\nmod tests {").next().unwrap().to_owned()
        }
    }
}

/// The same without comments.
fn code(path: &Path) -> String {
    text(path).lines().filter(|line| !line.trim().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// The paths that a text starts with: one, or several if it has braces, as in `a::{b, c::{d, e}}`.
fn leading_paths(text: &str) -> Vec<String> {
    let text = text.trim_start();
    let end = text.find(|c: char| !c.is_alphanumeric() && !"_:".contains(c)).unwrap_or(text.len());
    let (stem, rest) = text.split_at(end);
    if !rest.starts_with('{') {
        return vec![stem.to_owned()];
    }
    let mut paths = Vec::new();
    let mut depth = 0;
    for (at, sign) in rest.match_indices(['{', ',', '}']) {
        depth += i32::from(sign == "{") - i32::from(sign == "}");
        if depth == 0 {
            break;
        }
        if depth == 1 && sign != "}" {
            paths.extend(leading_paths(&rest[at + 1..]).iter().map(|tail| format!("{stem}{tail}")));
        }
    }
    paths
}

/// The rest of each path that follows a prefix.
fn paths_after(prefix: &str, code: &str) -> BTreeSet<String> {
    code.split(prefix).skip(1).flat_map(leading_paths).collect()
}

/// The modules in a folder, each by its path within the crate. Such a path ends with `::`.
fn children(parent: &str, folder: &Path) -> Modules {
    let entries = folder.read_dir().into_iter().flatten().map(|entry| entry.unwrap().path());
    entries.map(|path| (format!("{parent}{}::", path.file_stem().unwrap().display()), path)).collect()
}

/// Each module with those of the others that it imports: directly, or by a name that `lib.rs` exports.
fn graph(modules: &Modules, exports: &BTreeSet<String>) -> Graph {
    let resolve = |path: String| {
        let ending = format!("::{}", path.split("::").next().unwrap());
        exports.iter().find(|export| export.ends_with(&ending)).cloned().unwrap_or(path)
    };
    let mut graph = Graph::new();
    for (module, file) in modules {
        let code = code(file);
        let parent = module.trim_end_matches(':').trim_end_matches(|c| c != ':');
        let mut paths: Vec<String> = paths_after("crate::", &code).into_iter().map(resolve).collect();
        paths.extend(sibling_paths(file, "super::").iter().map(|path| format!("{parent}{path}")));
        let is_imported = |other: &String| paths.iter().any(|path| format!("{path}::").starts_with(other));
        let imported = modules.keys().filter(|other| *other != module && is_imported(other));
        graph.insert(module.clone(), imported.cloned().collect());
    }
    graph
}

/// The paths that a module reaches through its parent. Each level below it needs one more `super::`.
fn sibling_paths(module: &Path, prefix: &str) -> BTreeSet<String> {
    if module.is_file() {
        return paths_after(prefix, &code(module));
    }
    let deeper = format!("super::{prefix}");
    let files = children("", module).into_values();
    files
        .flat_map(|file| sibling_paths(&file, if file.ends_with("mod.rs") { prefix } else { &deeper }))
        .collect()
}

/// The modules that remain when those without imports are taken away, again and again.
fn cycles(mut graph: Graph) -> Vec<String> {
    while let Some(leaf) = graph.keys().find(|one| graph[*one].iter().all(|other| !graph.contains_key(other)))
    {
        graph.remove(&leaf.clone());
    }
    graph.into_keys().collect()
}

/// Checks the modules against each other, and the files within each module that is a folder.
fn assert_no_cycles(source: &Path, modules: &Modules) {
    let exports = paths_after("pub use ", &code(&source.join("lib.rs")));
    let imports = graph(modules, &exports);
    assert_ne!(imports.values().flatten().count(), 0, "no import was recognised in {}", source.display());
    let mut found = cycles(imports);
    for (module, folder) in modules {
        found.extend(cycles(graph(&children(module, folder), &exports)));
    }
    assert_eq!(found, [""; 0], "these are in a cycle in {}, or import one", source.display());
}

#[test]
fn the_modules_of_store_have_no_import_cycle() {
    let source = tier().join("store/src");
    assert_no_cycles(&source, &children("", &source));
}

/// The top folders only group modules by subject, and may import each other. The modules in them may not.
#[test]
fn the_modules_of_messages_have_no_import_cycle() {
    let source = tier().join("messages/src");
    let mut modules = children("", &source);
    modules.retain(|_, path| path.is_file());
    for (subject, folder) in children("", &source) {
        modules.extend(children(&subject, &folder));
    }
    assert_no_cycles(&source, &modules);
}

#[test]
fn the_modules_of_the_web_crates_have_no_import_cycle() {
    for source in web_sources() {
        assert_no_cycles(&source, &children("", &source));
    }
}

#[test]
fn no_crate_of_the_tier_is_too_large() {
    for source in [sources_in(tier()), sources_in(&tier().join("web"))].concat() {
        let lines = text(&source).lines().count();
        assert!(lines <= CRATE_LINES_MAX, "{} has {lines} lines: split it", source.display());
    }
}

#[test]
fn a_cycle_is_found_through_braces_parents_and_exports() {
    let folder = tempfile::tempdir().unwrap();
    let files = [
        ("a.rs", "use crate::{other::{x, y},\n top::{d, b}};"),
        ("b.rs", "super::c::f()"),
        ("c.rs", "use crate::Exported;"),
        ("d.rs", "use crate::top::another;"),
    ];
    for (name, code) in files {
        std::fs::write(folder.path().join(name), code).unwrap();
    }
    let imports = graph(&children("top::", folder.path()), &["top::a::Exported".to_owned()].into());
    assert_eq!(cycles(imports), ["top::a::", "top::b::", "top::c::"]);
}

/// Only a connector's own folder may name its channel.
#[test]
fn no_other_code_names_a_channel() {
    let mut sources =
        ["messages/src", "quality/src", "store/src"].map(|source| code(&tier().join(source))).concat();
    for source in web_sources().iter().filter(|source| !source.ends_with("example/src")) {
        for path in children("", source).into_values() {
            if !["chat", "apps"].iter().any(|own| path.ends_with(own)) {
                sources += &code(&path);
            }
        }
    }
    let names =
        ["\"chat\"", "\"digital_connect\"", "\"whatsapp\"", "\"sms\"", "::CONNECTOR.", "test_channel"];
    assert_eq!(names.into_iter().filter(|name| sources.contains(name)).collect::<Vec<_>>(), [""; 0]);
    assert_eq!(
        paths_after("Channel::", &sources),
        ["WITH_INBOX", "from_str_name", "from_word"].map(str::to_owned).into()
    );
}

//! Imports point down: the modules of `store/` and of `messages/` form no circle.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

type Graph = BTreeMap<String, BTreeSet<String>>;

/// The code of a file, or of all files below a folder, without the unit tests at their ends.
fn code(path: &Path) -> String {
    match path.read_dir() {
        Ok(entries) => entries.map(|entry| code(&entry.unwrap().path())).collect(),
        Err(_) => {
            let text = std::fs::read_to_string(path).unwrap();
            let product = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            product.lines().filter(|line| !line.trim().starts_with("//")).collect::<Vec<_>>().join("\n")
        }
    }
}

/// The first name of each path that follows a prefix, also within its braces.
fn names_after(prefix: &str, code: &str) -> BTreeSet<String> {
    let name = |text: &str| text.trim().chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
    let paths = code.split(prefix).skip(1).flat_map(|rest| match rest.strip_prefix('{') {
        Some(list) => list.split('}').next().unwrap().split(',').collect(),
        None => vec![rest],
    });
    paths.map(name).collect()
}

/// The modules of a folder, each with those that it imports: directly, or by a name that `lib.rs` exports.
fn graph(folder: &Path, prefixes: &[&str]) -> Graph {
    let root = std::fs::read_to_string(folder.join("lib.rs")).unwrap_or_default();
    let mut homes = BTreeMap::new();
    for (module, _) in root.lines().filter_map(|line| line.strip_prefix("pub use ")?.split_once("::")) {
        let names = names_after(&format!("pub use {module}::"), &root);
        homes.extend(names.into_iter().map(|name| (name, module.to_owned())));
    }
    let mut graph = Graph::new();
    for path in folder.read_dir().unwrap().map(|entry| entry.unwrap().path()) {
        let module = path.file_stem().unwrap().to_str().unwrap().to_owned();
        let names = prefixes.iter().flat_map(|prefix| names_after(prefix, &code(&path)));
        let imported = names.map(|name| homes.get(&name).cloned().unwrap_or(name));
        graph.insert(module.clone(), imported.filter(|other| *other != module).collect());
    }
    graph
}

/// The modules that remain when those without imports are taken away, again and again.
fn circles(mut graph: Graph) -> Vec<String> {
    while let Some(leaf) = graph.keys().find(|one| graph[*one].iter().all(|other| !graph.contains_key(other)))
    {
        graph.remove(&leaf.clone());
    }
    graph.into_keys().collect()
}

#[test]
fn no_modules_import_each_other_in_a_circle() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    for source in [root.join("src"), root.join("../store/src")] {
        let modules = graph(&source, &["crate::"]);
        assert!(modules.values().flatten().filter(|other| modules.contains_key(*other)).count() > 20);
        assert_eq!(circles(modules), [""; 0], "{}", source.display());
        for folder in
            source.read_dir().unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_dir())
        {
            let own = format!("crate::{}::", folder.file_name().unwrap().display());
            assert_eq!(circles(graph(&folder, &["super::", &own])), [""; 0], "{}", folder.display());
        }
    }
}

#[test]
fn a_circle_is_found_through_braces() {
    let module = |name: &str, code| (name.to_owned(), names_after("crate::", code));
    let modules = [module("a", "use crate::{Db,\n b};"), module("b", "crate::a::f()"), module("c", "")];
    assert_eq!(circles(modules.into()), ["a", "b"]);
}

/// Only a connector's own folders, and the example company, may.
#[test]
fn no_other_code_names_a_channel() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut sources = code(&root.join("src")) + &code(&root.join("../store/src"));
    for path in root.join("../web/src").read_dir().unwrap().map(|entry| entry.unwrap().path()) {
        if !["chat", "apps", "example"].iter().any(|own| path.ends_with(own)) {
            sources += &code(&path);
        }
    }
    let names =
        ["\"chat\"", "\"digital_connect\"", "\"whatsapp\"", "\"sms\"", "::CONNECTOR.", "test_channel"];
    assert_eq!(names.into_iter().filter(|name| sources.contains(name)).collect::<Vec<_>>(), [""; 0]);
    assert_eq!(
        names_after("Channel::", &sources),
        ["WITH_INBOX", "from_str_name", "from_word"].map(str::to_owned).into()
    );
}

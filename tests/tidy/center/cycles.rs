//! No import cycle among the modules of `center`, at any depth. A path counts as a use of the file that
//! defines the item, whether it begins with `crate`, `super` or `self`, and however often it is re-exported.

use std::collections::{BTreeMap, BTreeSet};

use crate::tidy::tree::{File, Tree, expect_none};

/// A path from the crate root.
type Path = Vec<String>;

/// The files of the template engine share its types, and count as one module.
const UNDIVIDED: &str = "center::templates";

#[derive(Default)]
struct Module {
    uses: Vec<Path>,
    /// The names that `use` brings into the module.
    imports: BTreeMap<String, Path>,
}

fn module_path(file: &File) -> Path {
    let path = file.place().trim_start_matches("src/").trim_end_matches(".rs").trim_end_matches("/mod");
    path.split('/').map(str::to_owned).collect()
}

/// Expands the braces of a `use` tree, such as `a::{b, c::{self, d as e}}`.
fn expand(tree: &str) -> Vec<String> {
    let Some(close) = tree.find('}') else {
        return tree.split(',').map(|path| path.trim().to_owned()).collect();
    };
    let open = tree[..close].rfind('{').expect("braces are balanced");
    let start = tree[..open].rfind(['{', ',']).map_or(0, |at| at + 1);
    let entries = tree[open + 1..close].split(',').map(str::trim).filter(|entry| !entry.is_empty());
    let entries: Vec<_> = entries.map(|entry| format!("{}{entry}", &tree[start..open])).collect();
    expand(&[&tree[..start], &entries.join(","), &tree[close + 1..]].concat())
}

fn absolute(module: &Path, path: &str) -> Path {
    let mut absolute = module.clone();
    for segment in path.split("::") {
        match segment {
            "crate" => absolute.clear(),
            "super" => drop(absolute.pop()),
            "self" => {}
            name => absolute.push(name.to_owned()),
        }
    }
    absolute
}

fn parse(file: &File) -> Module {
    let (here, mut module) = (module_path(file), Module::default());
    let mut lines = file.code().map(|(_, line)| line.trim()).take_while(|line| *line != "mod tests {");
    while let Some(line) = lines.next() {
        let is_use = |(before, _): &(&str, &str)| before.is_empty() || before.starts_with("pub");
        let Some((visibility, tree)) = line.split_once("use ").filter(is_use) else {
            let paths = line.split(|c: char| !c.is_alphanumeric() && !"_:".contains(c));
            let paths = paths.filter(|path| path.contains("::") && !line.contains("pub(in "));
            module.uses.extend(paths.map(|path| absolute(&here, path)));
            continue;
        };
        let mut tree = tree.to_owned();
        while !tree.ends_with(';') {
            tree += lines.next().expect("a `use` ends with `;`");
        }
        for import in expand(tree.trim_end_matches(';')) {
            let (path, alias) = import.split_once(" as ").unzip();
            let path = absolute(&here, path.unwrap_or(&import));
            module
                .imports
                .insert(alias.unwrap_or(path.last().expect("a path has a name")).to_owned(), path.clone());
            module.uses.extend(visibility.is_empty().then_some(path));
        }
    }
    module
}

/// The module that defines what a path names.
fn definition(modules: &BTreeMap<Path, Module>, path: &[String]) -> Option<Path> {
    let length = (1..=path.len()).rev().find(|length| modules.contains_key(&path[..*length]))?;
    let (module, rest) = path.split_at(length);
    match rest
        .first()
        .and_then(|name| modules[module].imports.get(name))
        .filter(|import| !path.starts_with(import))
    {
        Some(import) => definition(modules, &[import, &rest[1..]].concat()),
        None => Some(module.to_vec()),
    }
}

fn check(tree: &Tree) -> Vec<String> {
    let files = tree.server().filter(|file| file.place().starts_with("src/center/"));
    let modules: BTreeMap<Path, Module> = files.map(|file| (module_path(file), parse(file))).collect();
    // An edge joins two entries of one folder: the files, or the subfolders that contain them.
    let mut edges = BTreeSet::new();
    for (from, module) in &modules {
        for to in module.uses.iter().filter_map(|path| definition(&modules, path)).filter(|to| to != from) {
            let shared = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
            let entry = |path: &Path| path[..path.len().min(shared + 1)].join("::");
            if !from[..shared].join("::").starts_with(UNDIVIDED) {
                edges.insert((entry(from), entry(&to), shared));
            }
        }
    }
    // An edge is on a cycle only if others lead to its start and from its end.
    loop {
        let before = edges.clone();
        edges.retain(|(from, to, depth)| {
            let others = || before.iter().filter(|other| other.2 == *depth);
            others().any(|other| other.1 == *from) && others().any(|other| other.0 == *to)
        });
        if edges.len() == before.len() {
            return edges.iter().map(|(from, to, _)| format!("import cycle: {from} uses {to}")).collect();
        }
    }
}

#[test]
fn the_modules_of_center_have_no_import_cycle() {
    expect_none(&check(Tree::repository()));
}

#[test]
fn a_cycle_is_found_through_super_and_re_exports() {
    let cycle_with = |text: &str| {
        let files = [
            (
                "core/src/center/mod.rs",
                "pub use a::{\n    inner::A,\n    inner::Other as C,\n};\nuse b::B;\n",
            ),
            ("core/src/center/a/mod.rs", "pub use inner::A;\n"),
            ("core/src/center/a/inner.rs", "use crate::center::b::B;\n"),
            ("core/src/center/b.rs", text),
        ];
        !check(&Tree::of(&files)).is_empty()
    };
    for text in
        ["use super::a::A;", "use super::{A as _};", "fn f(_: crate::center::C) {}", "use super::Center;"]
    {
        assert!(cycle_with(text), "{text}");
    }
    for text in ["use std::fmt;", "// use super::A;", "mod tests {\n    use super::super::A;\n}"] {
        assert!(!cycle_with(text), "{text}");
    }
}

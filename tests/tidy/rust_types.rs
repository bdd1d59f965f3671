//! A released struct or enum keeps its members, because a new field breaks a caller's struct literal, and a
//! new variant an exhaustive match.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::Regex;

use super::documents::generated::current;
use super::tree::{Tree, expect_none};

/// The latest release. Blessing records its types once.
const RELEASED: &str = "0.6.0";

/// The types that could not avoid growing since that release, and why. The changelog must name each.
const GROWN: &[(&str, &str)] = &[];

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("a valid pattern")
}

/// A public struct with named fields, or a public enum, at the top level of a file.
static ITEM: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"(?m)^pub (struct|enum) ([A-Za-z0-9_]+)[^{;]*\{\n((?: .*\n|\n)*)\}"));
/// A table whose macro declares an enum, with a variant at the start of each row.
static TABLE: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"(?m)^(errors|permissions)! \{\n((?: .*\n|\n)*)\}"));
static COMMENT_OR_STRING: LazyLock<Regex> = LazyLock::new(|| pattern(r#"//.*|"(?:[^"\\]|\\(?s:.))*""#));
/// A variant, or a field with its visibility. A field's name is followed by exactly one colon.
static MEMBER: LazyLock<Regex> = LazyLock::new(|| {
    pattern(r"(?m)^    (?:#\[.*?\] )*([A-Z][A-Za-z0-9]*)|(pub )?(?:r#)?([a-z_][a-z0-9_]*): ")
});

/// The variants and fields in a type's body. `None` for a struct with a private field, which no caller can
/// build.
fn members(body: &str, is_struct: bool) -> Option<String> {
    let code = COMMENT_OR_STRING.replace_all(body, "");
    let mut names = Vec::new();
    for found in MEMBER.captures_iter(&code) {
        if is_struct && found.get(2).is_none() {
            return None;
        }
        names.push(found.get(1).or(found.get(3))?.as_str());
    }
    Some(names.join(" "))
}

/// A line for each type that callers can build or match: `CRATE NAME: MEMBERS`.
fn inventory(tree: &Tree) -> BTreeSet<String> {
    let mut lines = BTreeSet::new();
    for file in tree.shipped() {
        let folder = file.path.split("/src/").next().filter(|folder| *folder != file.path);
        let package = folder.and_then(|folder| folder.rsplit('/').next()).unwrap_or("holdfast");
        let items = ITEM.captures_iter(&file.text).map(|found| found.extract().1);
        let tables = TABLE.captures_iter(&file.text).map(|found| {
            let (_, [table, body]) = found.extract();
            ["enum", if table == "errors" { "Code" } else { "Permission" }, body]
        });
        for [kind, name, body] in items.chain(tables) {
            lines.extend(members(body, kind == "struct").map(|all| format!("{package} {name}: {all}")));
        }
    }
    lines
}

/// The released types whose members differ now, as `CRATE NAME`. The order of members does not matter.
fn changed<'a>(released: &'a str, now: &BTreeSet<String>) -> BTreeSet<&'a str> {
    fn words(line: &str) -> Vec<&str> {
        let mut words: Vec<_> = line.split(' ').collect();
        words.sort_unstable();
        words
    }
    let now: BTreeSet<_> = now.iter().map(|line| words(line)).collect();
    released
        .lines()
        .filter(|line| !now.contains(&words(line)))
        .filter_map(|line| line.split(':').next())
        .collect()
}

#[test]
fn a_released_type_keeps_its_members() {
    let tree = Tree::repository();
    let now = inventory(tree);
    let path = format!("tests/golden/rust_types_{RELEASED}.txt");
    let Some(released) = tree.0.iter().find(|file| file.path == path) else {
        return current(&path, &now.iter().flat_map(|line| [line, "\n"]).collect::<String>());
    };
    let mut unlisted = changed(&released.text, &now);
    let newest = tree.0.iter().rfind(|file| file.path.starts_with("changelog/")).expect("a changelog");
    let mut findings = Vec::new();
    for (entry, _) in GROWN {
        let name = entry.rsplit(' ').next().unwrap_or_default();
        if !unlisted.remove(entry) {
            findings.push(format!("`{entry}` has not changed; remove it from GROWN"));
        } else if !newest.text.contains(&format!("`{name}`")) {
            findings.push(format!("{} must name `{name}`", newest.path));
        }
    }
    let advice = format!("has changed since {RELEASED}; see docs/development/recipes.md#rust-types");
    findings.extend(unlisted.iter().map(|name| format!("`{name}` {advice}")));
    expect_none(&findings);
}

#[test]
fn a_new_member_is_found() {
    let of = |text: &str| inventory(&Tree::of(&[("crates/a/src/b.rs", text)]));
    let changes = |before: &str, after: &str| {
        let released = of(before).into_iter().collect::<Vec<_>>().join("\n");
        changed(&released, &of(after)).into_iter().collect::<Vec<_>>().join(", ")
    };
    let options = |fields: &str| format!("pub struct Options {{\n    pub limit: u32,\n{fields}}}\n");
    assert_eq!(changes(&options(""), &options("    pub after: u32,\n")), "a Options");
    assert_eq!(changes(&options(""), &options("    hidden: u32,\n")), "a Options");
    assert_eq!(changes(&options(""), &options("    // Note: a comment.\n")), "");
    assert_eq!(changes(&options("    hidden: u32,\n"), &options("    other: u32,\n")), "");

    let act = |variants: &str| format!("pub enum Act {{\n    Close,\n{variants}}}\n");
    let send = act("    Send { #[peer(1)] text: String },\n");
    assert_eq!(changes(&act(""), &send), "a Act");
    assert_eq!(changes(&send, &send.replace(" },", ", #[peer(2)] to: String },")), "a Act");
    assert_eq!(changes(&send, &(send.clone() + &options(""))), "");

    let codes = "errors! {\n    Gone 410 \"gone\"\n        \"Advice: none.\"\n";
    assert_eq!(changes(&format!("{codes}}}"), &format!("{codes}    Late 409 \"late\"\n}}")), "a Code");
}

//! Links in the documentation lead to a file of this repository and to a heading in it, or to another site.

use super::markdown::prose_lines;
use crate::tidy::tree::{File, Tree, expect_none};

fn link_targets(file: &File) -> impl Iterator<Item = &str> {
    let texts = prose_lines(file).flat_map(|(_, line)| line.split('`').step_by(2));
    texts.flat_map(|text| text.split("](").skip(1).filter_map(|rest| rest.split(')').next()))
}

/// The path of `target` from the repository's root; `None` if it leaves the repository.
fn resolve(from: &str, target: &str) -> Option<String> {
    if target.is_empty() {
        return Some(from.to_owned());
    }
    let folder = from.rsplit_once('/').map_or("", |(folder, _)| folder);
    let mut parts: Vec<&str> = folder.split('/').filter(|part| !part.is_empty()).collect();
    for part in target.split('/').filter(|part| !part.is_empty() && *part != ".") {
        match part {
            ".." => drop(parts.pop()?),
            part => parts.push(part),
        }
    }
    Some(parts.join("/"))
}

/// The anchor that GitHub generates for a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.trim().chars().filter(|c| c.is_alphanumeric() || " -_".contains(*c));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

fn has_anchor(tree: &Tree, path: &str, wanted: &str) -> bool {
    let lines = tree.with_suffix(".md").filter(|file| file.path == path).flat_map(prose_lines);
    let mut headings = lines.filter(|(_, line)| line.starts_with('#'));
    headings.any(|(_, line)| anchor(line.trim_start_matches('#')) == wanted)
}

fn is_valid(tree: &Tree, from: &str, target: &str) -> bool {
    if target.contains("://") || target.starts_with("mailto:") {
        return true;
    }
    let (path, wanted) = target.split_once('#').unwrap_or((target, ""));
    resolve(from, path)
        .is_some_and(|path| tree.has_path(&path) && (wanted.is_empty() || has_anchor(tree, &path, wanted)))
}

fn broken_links(tree: &Tree) -> Vec<String> {
    let links =
        tree.with_suffix(".md").flat_map(|file| link_targets(file).map(move |target| (&file.path, target)));
    let broken = links.filter(|(from, target)| !is_valid(tree, from, target));
    broken.map(|(from, target)| format!("{from}: broken link {target}")).collect()
}

/// Pages that the program, the chart and the alerts point to, written as `docs/PAGE.md#anchor`.
fn broken_references(tree: &Tree) -> Vec<String> {
    let shipped = |file: &&File| {
        (file.is_server() || ["helm/", "config/"].iter().any(|folder| file.path.starts_with(folder)))
            && !file.is_test()
            && !file.path.ends_with(".md")
    };
    let mut findings = Vec::new();
    for file in tree.0.iter().filter(shipped) {
        let words = file.text.split(|c: char| !c.is_ascii_alphanumeric() && !"/.#-_".contains(c));
        let pages = words.filter(|word| word.starts_with("docs/") && word.contains(".md"));
        let broken = pages.filter(|page| !is_valid(tree, "", page.trim_end_matches('.')));
        findings.extend(broken.map(|page| format!("{}: broken reference {page}", file.path)));
    }
    findings
}

fn unlisted_pages(tree: &Tree) -> Vec<String> {
    const INDEX: &str = "docs/SUMMARY.md";
    let links = tree.with_suffix(".md").filter(|file| file.path == INDEX).flat_map(link_targets);
    let listed: Vec<String> = links.filter_map(|target| resolve(INDEX, target)).collect();
    let pages = tree.with_suffix(".md").filter(|file| file.path.starts_with("docs/") && file.path != INDEX);
    let unlisted = pages.filter(|page| !listed.contains(&page.path));
    unlisted.map(|page| format!("{}: not listed in {INDEX}", page.path)).collect()
}

#[test]
fn links_and_references_are_valid() {
    expect_none(&[broken_links(Tree::repository()), broken_references(Tree::repository())].concat());
}

#[test]
fn the_index_lists_every_page() {
    expect_none(&unlisted_pages(Tree::repository()));
}

#[test]
fn broken_links_and_anchors_are_found() {
    let text = "## Here, `now`\n[a](../README.md#top) [b](api.md) [c](missing.md) [d](https://example.org)\n\
                [e](#here-now) [f](api.md#gone)\n```\n[g](code.md)\n```\n[h](../../x)\n";
    let tree = Tree::from_files(&[("README.md", "# Top"), ("docs/api.md", ""), ("docs/a.md", text)]);
    let expected =
        ["missing.md", "api.md#gone", "../../x"].map(|link| format!("docs/a.md: broken link {link}"));
    assert_eq!(broken_links(&tree), expected);
}

#[test]
fn broken_references_and_unlisted_pages_are_found() {
    let source = "// See docs/a.md#top. See (docs/b.md).";
    let tree = Tree::from_files(&[("src/a.rs", source), ("docs/a.md", "# Top"), ("docs/SUMMARY.md", "")]);
    assert_eq!(broken_references(&tree), ["src/a.rs: broken reference docs/b.md"]);
    assert_eq!(unlisted_pages(&tree), ["docs/a.md: not listed in docs/SUMMARY.md"]);
}

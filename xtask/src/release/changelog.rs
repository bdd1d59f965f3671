//! Turns a version's section of the changelog into release notes.

use anyhow::{Context as _, ensure};

/// The changes of one version.
pub struct Section<'a> {
    /// Whether its heading marks it as unreleased.
    pub is_unreleased: bool,
    body: &'a str,
}

/// Finds the section whose heading starts with `version`.
pub fn section<'a>(changelog: &'a str, version: &str) -> anyhow::Result<Section<'a>> {
    let sections = changelog.trim_start_matches("## ").split("\n## ");
    let (heading, body) = sections
        .filter_map(|section| section.split_once('\n'))
        .find(|(heading, _)| heading.split_whitespace().next() == Some(version))
        .with_context(|| format!("CHANGELOG.md must have a section \"## {version}\""))?;
    ensure!(!body.trim().is_empty(), "the section of {version} in CHANGELOG.md is empty");
    Ok(Section { is_unreleased: heading.to_lowercase().contains("unreleased"), body: body.trim() })
}

impl Section<'_> {
    /// The text for a release page, which shows every line break and cannot resolve relative links. `files`
    /// is the URL of the repository's root directory at the release's tag.
    pub fn notes(&self, files: &str) -> String {
        let mut parts = unwrap_lines(self.body).split("](").map(str::to_owned).collect::<Vec<_>>();
        for link in parts.iter_mut().skip(1) {
            if link.starts_with('#') {
                link.insert_str(0, &format!("{files}/CHANGELOG.md"));
            } else if !link.starts_with("https://") && !link.starts_with("http://") {
                link.insert_str(0, &format!("{files}/"));
            }
        }
        parts.join("](")
    }
}

/// Puts each paragraph and list item on one line.
fn unwrap_lines(text: &str) -> String {
    let mut result = String::new();
    let (mut in_code, mut in_paragraph) = (false, false);
    for line in text.lines() {
        let content = line.trim_start();
        in_code ^= content.starts_with("```");
        let is_prose =
            !in_code && !content.is_empty() && !content.starts_with(['#', '|']) && content != "```";
        let is_numbered = content.split_once(". ").is_some_and(|(number, _)| number.parse::<u8>().is_ok());
        if in_paragraph && is_prose && !content.starts_with("- ") && !is_numbered {
            result.pop();
            result.extend([" ", content, "\n"]);
        } else {
            result.extend([line, "\n"]);
        }
        in_paragraph = is_prose;
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn notes_hold_one_version_with_absolute_links_and_unwrapped_lines() {
        let changelog = "# Changelog\n\n## 2.0.0\n\nNewer.\n\n## 1.0.0\n\nSee [a](docs/a.md#b),\n[c](#c) and \
                         [d](https://example.org/d).\n\n### Added\n- One\n  item.\n- Two.\n\n1. First\n2. Second\n\n\
                         ```\nrun this\nand this\n```\n\n## 0.9.0\n\nOlder.\n";
        assert_eq!(
            section(changelog, "1.0.0").unwrap().notes("https://example.com/v1"),
            "See [a](https://example.com/v1/docs/a.md#b), [c](https://example.com/v1/CHANGELOG.md#c) and \
             [d](https://example.org/d).\n\n### Added\n- One item.\n- Two.\n\n1. First\n2. Second\n\n\
             ```\nrun this\nand this\n```\n"
        );
        assert!(section("## 1.0.0\n\n## 0.9.0\n\nOlder.\n", "1.0.0").is_err());
    }
}

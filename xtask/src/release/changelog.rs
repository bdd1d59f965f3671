//! Turns a version's page of the changelog into release notes.

use anyhow::ensure;

pub struct Page<'a> {
    pub is_unreleased: bool,
    version: &'a str,
    body: &'a str,
}

pub fn path(version: &str) -> String {
    format!("changelog/{version}.md")
}

pub fn parse_page<'a>(text: &'a str, version: &'a str) -> anyhow::Result<Page<'a>> {
    let (heading, body) = text.split_once('\n').unwrap_or((text, ""));
    let is_titled = heading.split_whitespace().take(3).eq(["#", "Holdfast", version]);
    ensure!(is_titled, "{} must start with \"# Holdfast {version}\"", path(version));
    ensure!(!body.trim().is_empty(), "{} lists no changes", path(version));
    Ok(Page { is_unreleased: heading.to_lowercase().contains("unreleased"), version, body: body.trim() })
}

impl Page<'_> {
    /// The text for a release page, which shows every line break and cannot resolve relative links. `files`
    /// is the URL of the repository's root directory at the release's tag.
    pub fn release_notes(&self, files: &str) -> String {
        let mut parts = unwrap_lines(self.body).split("](").map(str::to_owned).collect::<Vec<_>>();
        for link in parts.iter_mut().skip(1) {
            if link.starts_with('#') {
                link.insert_str(0, &format!("{files}/{}", path(self.version)));
            } else if link.starts_with("../") {
                link.replace_range(..2, files);
            } else if !link.starts_with("https://") && !link.starts_with("http://") {
                link.insert_str(0, &format!("{files}/changelog/"));
            }
        }
        parts.join("](")
    }
}

/// Puts each paragraph and list item on one line.
fn unwrap_lines(text: &str) -> String {
    let mut result = String::new();
    let mut in_code = false;
    let mut in_paragraph = false;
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
    fn notes_have_absolute_links_and_unwrapped_lines() {
        let changelog = "# Holdfast 1.0.0\n\nSee [a](../docs/a.md#b), [b](0.9.0.md),\n[c](#c) and \
                         [d](https://example.org/d).\n\n### Added\n- One\n  item.\n- Two.\n\n1. First\n2. Second\n\n\
                         ```\nrun this\nand this\n```\n";
        assert_eq!(
            parse_page(changelog, "1.0.0").unwrap().release_notes("https://example.com/v1"),
            "See [a](https://example.com/v1/docs/a.md#b), [b](https://example.com/v1/changelog/0.9.0.md), \
             [c](https://example.com/v1/changelog/1.0.0.md#c) and \
             [d](https://example.org/d).\n\n### Added\n- One item.\n- Two.\n\n1. First\n2. Second\n\n\
             ```\nrun this\nand this\n```\n"
        );
        assert!(parse_page("# Holdfast 1.0.0\n\n", "1.0.0").is_err());
    }
}

//! Markup in angle brackets: HTML elements, and JSX and Vue components. Only placeholders and keys, such as
//! `<your id>` and `<Enter>`, are kept.

use super::tags::{
    self, HIDDEN_CONTENT_TAGS, attribute, attributes, hides_from_all, is_layout, restricts_readers,
};
use super::{Action, Dialect, Scanner, Token, pattern};
use crate::audience::words::is_internal_tag;
use crate::hidden;
use crate::html::{VOID_TAGS, is_listed, link_destination};

const BLOCK_TAGS: &str = "address article aside blockquote body caption center dd details div dl dt fieldset \
    figcaption figure footer form h1 h2 h3 h4 h5 h6 header hgroup hr html legend main menu nav ol p section \
    summary table tbody tfoot thead tr ul";
const INLINE_TAGS: &str = "a abbr b bdi bdo big button cite code colgroup data del dfn em font i ins kbd label li \
    mark picture pre q rp rt ruby s samp small span strike strong sub sup td th time tt u var";
/// A browser displays something else in place of their content.
const REPLACED_TAGS: &str = "audio iframe noscript title video";
/// At the start of a line or within a block, these are tags even without attributes and an end tag.
const OFTEN_UNCLOSED_TAGS: &str =
    "blockquote body center dd div dt html li ol p script style table td template th tr ul";

pattern!(HAS_VALUE = r#"^(\s+[A-Za-z0-9:@_-]+){1,16}(=[^\s=]|\s*=\s*["'])"#);

/// A start or an end tag.
struct Tag<'a> {
    name: &'a str,
    lowercase_name: String,
    attributes: &'a str,
    is_end: bool,
    length: usize,
}

impl Tag<'_> {
    fn is_component(&self) -> bool {
        self.name != self.lowercase_name && self.name != self.name.to_ascii_uppercase()
    }

    fn is_html(&self, names: &str) -> bool {
        is_listed(names, &self.lowercase_name) && !self.is_component()
    }

    fn is_self_closing(&self) -> bool {
        self.attributes.ends_with('/')
    }

    fn has_content(&self) -> bool {
        !self.is_end && !self.is_self_closing() && !self.is_html(VOID_TAGS)
    }

    /// A link's class `internal` means that it leads to a page of the same site.
    fn is_restricted(&self) -> bool {
        let restricts = if self.lowercase_name == "a" { hides_from_all } else { restricts_readers };
        is_internal_tag(self.name) || self.has_content() && restricts(self.attributes)
    }
}

impl Scanner<'_> {
    /// A document type is removed. Program code, CDATA and conditions are not understood.
    pub(super) fn scan_declaration(&self, rest: &str) -> (usize, Action) {
        let is_doctype = rest.get(..9).is_some_and(|start| start.eq_ignore_ascii_case("<!doctype"));
        match self.span_length(rest, "<", ">") {
            Some(length) => (length, if is_doctype { Action::Remove } else { Action::Reject }),
            None => (rest.len(), Action::Reject),
        }
    }

    pub(super) fn scan_element(&mut self, rest: &str) -> Token {
        let is_end = rest.starts_with("</");
        let start = 1 + usize::from(is_end);
        let name = tags::tag_name(&rest[start..]);
        let after = &rest[start + name.len()..];
        let lower = name.to_ascii_lowercase();
        let is_fragment = self.dialect == Dialect::Mdx && rest[start..].starts_with('>');
        if !is_fragment && !name.starts_with(char::is_alphabetic) {
            return None;
        }
        let is_paired = self.end_tag_names.contains(&lower);
        // Word marks each paragraph with `<o:p>`. Other namespaces are macros.
        if is_paired && after.starts_with(':') {
            let action =
                if lower == "o" && after.starts_with(":p>") { Action::Remove } else { Action::Reject };
            return Some((self.span_length(rest, "<", ">").unwrap_or(rest.len()), action));
        }
        if !after.starts_with(['>', '/', ' ', '\t', '\n']) {
            return None;
        }
        let is_certain = is_paired || HAS_VALUE.is_match(after);
        let Some(end) = self.code_length(after, ">") else {
            return is_certain.then_some((rest.len(), Action::Reject));
        };
        let tag = Tag {
            name,
            lowercase_name: lower,
            attributes: &after[..end - 1],
            is_end,
            length: start + name.len() + end,
        };
        (is_certain || self.is_lone_tag(rest, &tag)).then(|| self.scan_tag(rest, &tag))
    }

    /// Whether it is no placeholder, although it has neither an end tag nor an attribute with a value.
    fn is_lone_tag(&self, rest: &str, tag: &Tag<'_>) -> bool {
        let before = self.source[..self.source.len() - rest.len()].trim_end_matches([' ', '\t']);
        let is_in_block = before.is_empty() || before.ends_with(['\n', '>']) || self.open_blocks > 0;
        let flags = tag.attributes.trim();
        tag.is_self_closing()
            || tag.is_html("br hr wbr")
            || flags.is_empty() && is_in_block && tag.is_html(OFTEN_UNCLOSED_TAGS)
            || flags.eq_ignore_ascii_case("hidden") && (tag.is_html(BLOCK_TAGS) || tag.is_html(INLINE_TAGS))
    }

    fn scan_tag(&mut self, rest: &str, tag: &Tag<'_>) -> (usize, Action) {
        let is_html =
            [BLOCK_TAGS, INLINE_TAGS, VOID_TAGS, REPLACED_TAGS].iter().any(|names| tag.is_html(names));
        let is_decoration =
            attributes(tag.attributes).any(|(name, value)| hidden::is_decoration(name, value));
        let action = if tag.is_restricted() {
            Action::Reject
        } else if tag.has_content() && is_listed(HIDDEN_CONTENT_TAGS, &tag.lowercase_name) {
            self.raise_dialect(Dialect::Site);
            let (length, action) = self.skip_element(rest, tag.name, "<", ">");
            // A style sheet may hide any other element.
            let may_hide = matches!(tag.lowercase_name.as_str(), "style" | "head")
                && hidden::is_hiding_style(&rest[..length]);
            return (length, if may_hide { Action::Reject } else { action });
        } else if tag.has_content() && is_html && (is_decoration || tag.is_html(REPLACED_TAGS)) {
            return self.skip_element(rest, tag.name, "<", ">");
        } else if is_html {
            self.html_action(&tag.lowercase_name, tag)
        } else if tag.is_self_closing() && !is_layout(tag.name) {
            self.raise_dialect(Dialect::Site);
            Action::RemoveAsLost
        } else if tag.name == "Link" {
            self.html_action("a", tag)
        } else {
            self.start_component(tag.name, tag.attributes, "")
        };
        (tag.length, action)
    }

    fn html_action(&mut self, name: &str, tag: &Tag<'_>) -> Action {
        let is_styled = tag.attributes.contains(" class") || tag.attributes.contains(" style=");
        if self.dialect > Dialect::Text && (is_styled || is_listed("details figure", name)) {
            self.raise_dialect(Dialect::Site);
        }
        let text = match (name, tag.is_end) {
            ("a", false) => {
                let target = attribute(tag.attributes, &["href", "to"]);
                self.link_target = target.filter(|it| !it.starts_with('#')).map(link_destination);
                if self.link_target.is_some() { "[" } else { "" }
            }
            ("a", true) => {
                return self
                    .link_target
                    .take()
                    .map_or(Action::Remove, |url| Action::Replace(format!("]({url})")));
            }
            ("b" | "strong", _) => "**",
            ("del" | "s" | "strike", _) => "~~",
            ("li", false) => "\n- ",
            // A line break would end the row of a table.
            ("td" | "th", true) | ("br", _) => " ",
            _ if is_listed(BLOCK_TAGS, name) => {
                self.open_blocks = (self.open_blocks + usize::from(tag.has_content()))
                    .saturating_sub(usize::from(tag.is_end));
                self.indent_to_strip = (self.open_blocks == 0 && self.dialect < Dialect::Site).then_some(0);
                "\n"
            }
            _ => "",
        };
        Action::Replace(text.to_owned())
    }
}

//! Named markup: attributes, layout components, Hugo shortcodes, and Liquid, Jinja and GitBook tags.

use super::{Action, Dialect, Scanner, Token, pattern};
use crate::audience::words::{is_internal_label, is_internal_tag, is_marked_internal, words};
use crate::audience::{AudienceFields, Verdict};
use crate::hidden;
use crate::html::{is_listed, link_destination};

/// A component whose name has only these words shows its content to every reader.
const LAYOUT_WORDS: &str = "abstract accordion admonition alert aside attention badge banner block blockquote box bug \
    button callout caption card cards caution center check code col collapse collapsible column columns container \
    content danger details embed error example expand expandable failure faq figure file frame grid group heading \
    help highlight hint icon important info item lead link list markdown note notice pageinfo pane panel pre \
    question quote raw rawhtml ref row section seealso step stepper steps success summary tab table tabpane tabs \
    text tip title tldr tooltip v warn warning";
pub(super) const HIDDEN_CONTENT_TAGS: &str = "comment comments capture macro todo script style head svg";

pattern!(ATTRIBUTE = r#"(?:([A-Za-z:@][A-Za-z0-9:_-]*) *= *\{?)?("[^"]*"|'[^']*'|[^\s"'{},]+)"#);

pub(super) fn tag_name(tag: &str) -> &str {
    tag.split(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c)).next().unwrap_or_default()
}

/// Names and values. A flag or a positional argument has no name.
pub(super) fn attributes(text: &str) -> impl Iterator<Item = (&str, &str)> {
    ATTRIBUTE.captures_iter(text).map(|found| {
        let [name, value] = [1, 2].map(|group| found.get(group).map_or("", |it| it.as_str()));
        (name, value.trim_matches(['"', '\'']))
    })
}

pub(super) fn attribute<'a>(text: &'a str, names: &[&str]) -> Option<&'a str> {
    attributes(text)
        .find(|(name, _)| names.iter().any(|it| it.eq_ignore_ascii_case(name)))
        .map(|(_, value)| value)
}

pub(super) fn restricts_readers(text: &str) -> bool {
    let mut fields = AudienceFields::default();
    let is_conditional = attributes(text).any(|(name, value)| {
        fields.add_attribute(name, value);
        is_listed("if v-if v-show when", name)
            || (name.is_empty() || is_listed("type style kind variant value role for", name))
                && is_internal_tag(value)
    });
    is_conditional || fields.verdict > Verdict::Public || hides_from_all(text)
}

pub(super) fn hides_from_all(text: &str) -> bool {
    attributes(text).any(|(name, value)| hidden::is_hiding_attribute(name, value))
        || hidden::is_hiding_style(text)
}

pub(super) fn is_layout(name: &str) -> bool {
    words(name).iter().all(|word| is_listed(LAYOUT_WORDS, word))
}

impl Scanner<'_> {
    /// The start of a component, which leaves its label.
    pub(super) fn start_component(&mut self, name: &str, attributes: &str, label: &str) -> Action {
        self.raise_dialect(Dialect::Site);
        self.indent_to_strip = None;
        let label = attribute(attributes, &["title", "label", "header", "summary", "text", "tabName"])
            .unwrap_or(label);
        if !is_layout(name)
            || restricts_readers(attributes)
            || is_marked_internal(label)
            || is_internal_label(label)
        {
            Action::Reject
        } else if let Some(url) =
            attribute(attributes, &["url", "href"]).filter(|url| url.starts_with("http"))
        {
            Action::Replace(format!(
                "[{}]({}) ",
                if label.is_empty() { url } else { label },
                link_destination(url)
            ))
        } else if label.is_empty() {
            Action::Remove
        } else {
            Action::Replace(format!("**{label}** "))
        }
    }

    /// Removes everything through the end tag that matches the tag at the start.
    pub(super) fn skip_element(&self, rest: &str, tag: &str, open: &str, close: &str) -> (usize, Action) {
        let mut depth = 0;
        let end = rest.match_indices(open).map(|(at, _)| at).find(|at| {
            let (found, is_end, _) = split_tag(&rest[at + open.len()..]);
            depth += i32::from(found.eq_ignore_ascii_case(tag)) * if is_end { -1 } else { 1 };
            depth == 0
        });
        let length = end.and_then(|at| Some(at + self.span_length(&rest[at..], open, close)?));
        length.map_or((rest.len(), Action::Reject), |length| (length, Action::Remove))
    }

    pub(super) fn scan_shortcode(&mut self, rest: &str) -> Token {
        let pairs = [("{{<", ">}}"), ("{{%", "%}}"), ("{%", "%}")];
        let (open, close) = pairs.into_iter().find(|(open, _)| rest.starts_with(open))?;
        let Some(length) = self.span_length(rest, open, close) else {
            return (self.dialect > Dialect::Text).then_some((rest.len(), Action::Reject));
        };
        let (name, is_end, arguments) = split_tag(&rest[open.len()..length - close.len()]);
        let is_unshown = is_listed(HIDDEN_CONTENT_TAGS, name);
        let is_restricted = is_internal_tag(name)
            || name == "if" && words(arguments).iter().any(|word| is_internal_tag(word));
        // A typed text may explain a template language.
        let is_certain = open != "{%" || is_unshown || is_restricted || is_layout(name) || name == "include";
        if self.dialect == Dialect::Text && !is_certain {
            return None;
        }
        self.raise_dialect(Dialect::Site);
        let first = attribute(arguments, &["", "name"]).unwrap_or_default();
        let action = match name {
            _ if is_restricted => Action::Reject,
            _ if is_unshown && !is_end && !arguments.trim_end().ends_with('/') => {
                return Some(self.skip_element(rest, name, open, close));
            }
            "" if is_end => Action::Reject,
            "" | "assign" | "set" => Action::Remove,
            "raw" => {
                self.in_raw_block = !is_end;
                Action::Remove
            }
            "ref" | "relref" | "link" | "post_url" if !is_end => Action::Replace(link_destination(first)),
            "highlight" => Action::Replace("```".to_owned()),
            "tab" | "details" | "expand" => self.start_component(name, arguments, first),
            _ if is_end || is_layout(name) => self.start_component(name, arguments, ""),
            "if" | "unless" => Action::Reject,
            _ => Action::RemoveAsLost,
        };
        Some((length, action))
    }
}

/// A tag's name, whether it is an end tag, and its arguments.
fn split_tag(tag: &str) -> (&str, bool, &str) {
    let tag = tag.trim_start_matches(['-', ' ', '\t', '\n']);
    let ended = tag.strip_prefix('/').or_else(|| tag.strip_prefix("end")).map(str::trim_start);
    let tag = ended.unwrap_or(tag);
    let name = tag_name(tag).trim_end_matches('-');
    (name, ended.is_some(), &tag[name.len()..])
}

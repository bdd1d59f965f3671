//! Recognizes the HTML elements that a browser does not display. External style sheets are unknown, except
//! for the usual names of classes.

use std::collections::BTreeSet;

use htmd::node::Node;

use crate::html::is_listed;
use crate::markup::pattern;

const HIDDEN_CLASSES: &str = "hidden hide d-none invisible is-hidden";
const SCREEN_READER_CLASSES: &str = "sr-only visually-hidden visuallyhidden screen-reader-text";

pattern!(HIDING_STYLE =
    r"(^|[^a-z-])(display:none|visibility:(hidden|collapse)|mso-hide:all|color:transparent"
    r"|(opacity|font-size|(max-)?(height|width)):0(\.0+)?($|[^.0-9])|(left|top|text-indent):-[0-9]{4})");

pub(crate) fn is_hiding_style(css: &str) -> bool {
    HIDING_STYLE.is_match(&css.replace([' ', '\t', '\n', '"', '\''], "").to_ascii_lowercase())
}

/// Whether an attribute other than `style` hides its element.
pub(crate) fn is_hiding_attribute(name: &str, value: &str) -> bool {
    name.eq_ignore_ascii_case("hidden") || has_class(name, value, HIDDEN_CLASSES)
}

/// Whether an attribute marks an icon, or a hint for screen readers. Neither is a part of the text.
pub(crate) fn is_decoration(name: &str, value: &str) -> bool {
    name.eq_ignore_ascii_case("aria-hidden") && value == "true"
        || has_class(name, value, SCREEN_READER_CLASSES)
}

/// An attribute without a name is a flag, or an entry such as `.hidden` in a Markdown attribute list.
fn has_class(name: &str, value: &str, classes: &str) -> bool {
    (name.is_empty() || name.to_ascii_lowercase().starts_with("class"))
        && value
            .to_ascii_lowercase()
            .split([' ', '\t', '\n', '.', ':'])
            .any(|class| is_listed(classes, class))
}

#[derive(Default)]
pub(crate) struct HiddenElements {
    /// The selectors that its style sheets hide, such as `.note` or `p#draft`.
    selectors: BTreeSet<String>,
}

impl HiddenElements {
    pub(crate) fn of(root: &Node<'_>) -> Self {
        let mut hidden = Self::default();
        hidden.read_styles(root);
        hidden
    }

    fn read_styles(&mut self, node: &Node<'_>) {
        for child in node.children().iter() {
            match child.text().filter(|_| node.tag_name() == Some("style")) {
                Some(css) => self.add_rules(&css),
                None => self.read_styles(&child),
            }
        }
    }

    /// Rules within `@media` apply only to some devices, and are ignored.
    fn add_rules(&mut self, css: &str) {
        let (mut depth, mut selectors) = (0_usize, "");
        for piece in css.split_inclusive(['{', '}']) {
            if let Some(before) = piece.strip_suffix('{') {
                selectors = before.rsplit(['/', ';']).next().filter(|_| depth == 0).unwrap_or_default();
                depth += 1;
            } else {
                let hidden = std::mem::take(&mut selectors).split(',').filter(|_| is_hiding_style(piece));
                self.selectors.extend(hidden.map(|selector| selector.trim().to_owned()));
                depth = depth.saturating_sub(1);
            }
        }
    }

    /// A closed tab or accordion is hidden too, but every reader can open it.
    pub(crate) fn contains(&self, node: &Node<'_>) -> bool {
        let Some(tag) = node.tag_name().filter(|tag| !matches!(*tag, "html" | "body")) else { return false };
        let is_selected = |mark: char, name: &str| {
            !self.selectors.is_empty()
                && ["", tag].iter().any(|tag| self.selectors.contains(&format!("{tag}{mark}{name}")))
        };
        let is_panel = node.attr("role").is_some_and(|role| is_listed("tabpanel region", &role))
            || node.attr("hidden").is_some_and(|value| value == "until-found");
        !is_panel
            && node.attrs().iter().any(|(name, value)| {
                is_hiding_attribute(name, value)
                    || is_decoration(name, value)
                    || name == "style" && is_hiding_style(value)
                    || name == "id" && is_selected('#', value)
                    || name == "class" && value.split_whitespace().any(|class| is_selected('.', class))
            })
    }

    /// Writes the node without hidden and `skipped` elements.
    pub(crate) fn write_visible(&self, node: &Node<'_>, skipped: &[&str], visible: &mut VisibleHtml) {
        if node.tag_name().is_some_and(|tag| skipped.contains(&tag)) {
            return;
        }
        if self.contains(node) {
            let has_text = node.find(|it| it.text().is_some_and(|text| !text.trim().is_empty())).is_some();
            if has_text && visible.first_hidden_tag.is_none() {
                visible.first_hidden_tag = node.opening_tag();
            }
        } else if node.text().is_some() {
            visible.html += &node.html();
        } else {
            visible.html.extend(node.opening_tag());
            node.children().iter().for_each(|child| self.write_visible(&child, skipped, visible));
            visible.html.extend(node.closing_tag());
        }
    }
}

/// A document without its hidden elements.
#[derive(Default)]
pub(crate) struct VisibleHtml {
    pub html: String,
    /// The start tag of the first hidden element that has text.
    pub first_hidden_tag: Option<String>,
}

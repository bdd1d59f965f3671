//! The marks that stand for what text cannot show.

use htmd::node::Node;

pub(super) const CROSSED_OUT: &str = "[crossed out: ";
pub(super) const PICTURE: &str = "[image]";
const ALT_TEXT_CHARS_MAX: usize = 200;

// Tracking pixels and spacers.
pattern!(
    INVISIBLE = r"(?i-u)display: *none|(^|[; ])(max-)?(width|height): *([01]|0\.[0-9]+)(px|pt|in)? *(;|!|$)"
);

/// What replaces an element and its content; `None` if it is converted as usual.
pub(super) fn placeholder(node: &Node<'_>) -> Option<String> {
    let attribute = |name| super::attribute(node, name);
    Some(match node.tag_name()? {
        "img" | "svg" => return picture(node),
        "iframe" | "video" | "audio" | "object" | "embed" => "[embedded content]".to_owned(),
        "input" => match attribute("type").to_ascii_lowercase().as_str() {
            "checkbox" | "radio" if node.attr("checked").is_some() => "[x] ".to_owned(),
            "checkbox" | "radio" => "[ ] ".to_owned(),
            "hidden" | "password" => String::new(),
            _ => format!(" {} ", attribute("value")),
        },
        _ => return None,
    })
}

fn picture(node: &Node<'_>) -> Option<String> {
    let attribute = |name| super::attribute(node, name);
    let description: String =
        attribute("alt").chars().filter(|c| !"[]".contains(*c)).take(ALT_TEXT_CHARS_MAX).collect();
    let is_pixel =
        ["width", "height"].into_iter().any(|name| matches!(attribute(name).as_str(), "0" | "1" | "1px"))
            || INVISIBLE.is_match(&attribute("style"));
    if is_pixel {
        Some(String::new())
    } else if description.contains(char::is_alphanumeric) {
        Some(format!("[image: {description}]"))
    } else {
        // An emoji is its own description, and an attached picture is listed among the files.
        (description.is_empty() && !attribute("src").starts_with("cid:")).then(|| PICTURE.to_owned())
    }
}

pub(super) fn is_crossed_out(node: &Node<'_>) -> bool {
    matches!(node.tag_name(), Some("s" | "del" | "strike"))
        || node.attr("style").is_some_and(|style| style.contains("line-through"))
}

/// Whether the text before and after its end belongs together.
pub(super) fn is_inline(node: &Node<'_>) -> bool {
    matches!(node.tag_name(), None | Some("span" | "b" | "i" | "u" | "em" | "strong" | "font"))
}

/// The target of a link that leads somewhere, unless its text shows it.
pub(super) fn hidden_link_target<'a>(href: &'a str, text: &str) -> Option<&'a str> {
    let href = href.trim();
    let (scheme, rest) = href.split_once(':')?;
    let digits = |text: &str| text.matches(char::is_numeric).count();
    let target = match scheme.to_ascii_lowercase().as_str() {
        "mailto" => rest,
        "http" | "https" | "ftp" | "ftps" | "sftp" | "file" | "smb" | "webcal" => href,
        "tel" | "sms" if 2 * digits(text) < digits(rest) => href,
        _ => return None,
    };
    (!text.contains(target.trim_end_matches('/'))).then_some(target)
}

//! Converts other vendors' buttons to quick replies. The text always lists them too, for clients that cannot
//! show them.

use holdfast_domain::session::content::{Content, RichPart};
use holdfast_domain::session::input::BotAct;
use serde_json::Value;

/// The items of an array; none for any other value.
pub(super) fn array_items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

/// A message from those `lines` that are strings, and from `buttons`, whose fields have the given names.
pub(super) fn message_with_buttons(
    lines: &[&Value],
    buttons: &Value,
    title_key: &str,
    value_key: &str,
) -> Option<BotAct> {
    let button = |button: &Value| {
        let title = button[title_key].as_str()?;
        Some((button[value_key].as_str().unwrap_or(title).to_owned(), title.to_owned()))
    };
    let buttons: Vec<_> = array_items(buttons).filter_map(button).collect();
    let lines = lines.iter().filter_map(|line| line.as_str());
    let text = lines.chain(buttons.iter().map(|(_, title)| title.as_str())).collect::<Vec<_>>().join("\n");
    if text.trim().is_empty() {
        return None;
    }
    let rich = RichPart::Content(Content::quick_replies(buttons));
    Some(if rich.check().is_ok() {
        BotAct::SendContent(text, Box::new(rich))
    } else {
        BotAct::SendText(text)
    })
}

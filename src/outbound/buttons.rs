//! Buttons of other makers' bots as quick replies, and back. Never shows a button that the text does not name, too.

use serde_json::Value;

use crate::session::content::{Content, Rich};
use crate::session::input::BotAct;
use crate::session::outside::Said;

/// The entries of a list; none of anything else.
pub(super) fn each(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

/// One message of those lines that are there, with buttons whose title and value stand under these names.
pub(super) fn message(lines: &[&Value], buttons: &Value, (title, value): (&str, &str)) -> Option<BotAct> {
    let button = |button: &Value| {
        let title = button[title].as_str()?;
        Some((button[value].as_str().unwrap_or(title).to_owned(), title.to_owned()))
    };
    let buttons: Vec<_> = each(buttons).filter_map(button).collect();
    let lines = lines.iter().filter_map(|line| line.as_str());
    let text = lines.chain(buttons.iter().map(|(_, title)| title.as_str())).collect::<Vec<_>>().join("\n");
    if text.trim().is_empty() {
        return None;
    }
    let rich = Rich::Content(Content::quick_replies(buttons));
    Some(if rich.check().is_ok() { BotAct::Show(text, Box::new(rich)) } else { BotAct::Say(text) })
}

/// What such a bot hears, in as many characters as it takes: the value of the button that was pressed, else the words.
pub(super) fn heard(said: &Said, chars: usize) -> String {
    let pressed = said.answer.as_ref().and_then(|answer| answer.picked.first());
    pressed.unwrap_or(&said.text).chars().take(chars).collect()
}

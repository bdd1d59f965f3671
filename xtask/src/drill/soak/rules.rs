//! The inbox rules of the email threads, and the check that each applies once.

use anyhow::ensure;
use serde_json::Value;

use super::chat::{Chat, INTERNAL_CANARY};

/// The reply target is seconds long, because a loaded conversation does not follow a step of the clock.
pub const RULES_TOML: &str = r#"
[tag.order]

[rule.acknowledge]
when = "message"
services = ["tickets"]
add_tags = ["order"]
note = "qzinternal acknowledged"
say = "out:{{ customer.subject | replace('Order ', '') }}:rule"

[rule.escalate]
when = "overdue"
services = ["tickets"]
note = "qzinternal escalated"
"#;

/// The word of the automatic reply. It is checked like any other reply.
pub fn auto_reply_word(chat: &Chat) -> String {
    format!("out:{}:rule", chat.number)
}

/// Checks the tag and the notes of a thread, and returns how often it was escalated.
pub fn verify(chat: &Chat, events: &[Value]) -> anyhow::Result<usize> {
    let count = |key: &str, value: &str| events.iter().filter(|event| event[key] == value).count();
    let notes = |word: &str| count("text", &format!("{INTERNAL_CANARY} {word}"));
    let messages = chat.words.iter().filter(|word| word.starts_with("in:")).count();
    // On a busy machine, any message may be answered late.
    let missed = count("type", "reply_deadline_missed");
    ensure!(missed <= messages, "{} missed {missed} targets for {messages} messages", chat.session);
    let found = [count("type", "tags_changed"), notes("acknowledged"), notes("escalated")];
    let expected = [1, messages, missed];
    ensure!(found == expected, "{} has {found:?} tags and notes of rules, not {expected:?}", chat.session);
    Ok(missed)
}

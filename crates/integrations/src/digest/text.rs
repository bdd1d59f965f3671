//! The wording of a digest: counts, configured names and links, and nothing from a conversation.

use std::collections::BTreeMap;

use holdfast_base::types::AgentId;
use holdfast_config::center::Center;
use serde_json::{Value, json};

use super::{AttentionReason, Digest, Recipient};

/// The most lines of counts. Teams rejects a message above 28 KB.
const COUNT_LINES_MAX: usize = 30;

/// The subject, the three reasons, and the label of a link.
const ENGLISH_TEXTS: [&str; 5] = [
    "New work in your Holdfast inbox",
    "Waiting for the team",
    "Unread conversations",
    "Mentions",
    "Open the inbox",
];
const GERMAN_TEXTS: [&str; 5] = [
    "Neue Arbeit in Ihrem Holdfast-Posteingang",
    "Warten auf das Team",
    "Ungelesene Gespräche",
    "Erwähnungen",
    "Posteingang öffnen",
];

pub(super) struct DigestText {
    pub(super) subject: &'static str,
    lines: Vec<String>,
    /// The label and the URL.
    link: Option<(&'static str, String)>,
}

impl DigestText {
    pub(super) fn new(digest: &Digest, center: &Center, language: Option<&str>) -> Self {
        let [subject, team, unread, mentions, open] =
            if language == Some("de") { GERMAN_TEXTS } else { ENGLISH_TEXTS };
        let is_email = matches!(digest.to, Recipient::Agent(_));
        let nick =
            |agent: &AgentId| center.agents.get(agent).filter(|_| !is_email).map(|it| it.nick.as_str());
        let title = |queue: &String| center.queues.get(queue).and_then(|it| it.title.as_deref());
        // A line without a queue would read as the total of the others, so it becomes the total.
        let is_total = digest
            .session_counts
            .keys()
            .any(|(_, it)| matches!(it, AttentionReason::Unattended { queue: None, .. }));
        let mut counts = BTreeMap::<(bool, &str, Option<&str>), usize>::new();
        for ((_, reason), count) in &digest.session_counts {
            let key = match reason {
                AttentionReason::Unattended { .. } if is_total => (false, team, None),
                AttentionReason::Unattended { queue, .. } => {
                    (false, team, queue.as_ref().and_then(title).or(queue.as_deref()))
                }
                AttentionReason::Unread(agent) => (true, unread, nick(agent)),
                AttentionReason::Mention(agent) => (true, mentions, nick(agent)),
            };
            *counts.entry(key).or_default() += count;
        }
        let is_own = is_email && counts.keys().any(|(is_personal, ..)| *is_personal);
        let view = if is_own { "mine" } else { "team" };
        let lines = counts.iter().take(COUNT_LINES_MAX).map(|((_, label, name), count)| match name {
            Some(name) => format!("{label} ({name}): {count}"),
            None => format!("{label}: {count}"),
        });
        let lines = lines.chain((counts.len() > COUNT_LINES_MAX).then(|| "…".to_owned())).collect();
        Self { subject, lines, link: center.staff_url().map(|url| (open, format!("{url}/?view={view}"))) }
    }

    pub(super) fn to_plain(&self) -> String {
        let link = self.link.as_ref().map(|(label, url)| format!("\n\n{label}: {url}"));
        format!("{}{}", self.lines.join("\n"), link.unwrap_or_default())
    }

    /// The escapes keep a name such as `<!channel>` from being a command.
    pub(super) fn to_slack(&self) -> Value {
        let text = format!("{}\n{}", self.subject, self.to_plain());
        json!({ "text": text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;") })
    }

    /// An Adaptive Card. Its text runs are not read as Markdown.
    pub(super) fn to_teams(&self) -> Value {
        let block =
            |text: &str| json!({ "type": "RichTextBlock", "inlines": [{ "type": "TextRun", "text": text }] });
        let title = json!({ "type": "TextBlock", "text": self.subject, "weight": "Bolder", "wrap": true });
        let body: Vec<_> =
            [title].into_iter().chain(self.lines.iter().map(String::as_str).map(block)).collect();
        let actions = self
            .link
            .iter()
            .map(|(title, url)| json!({ "type": "Action.OpenUrl", "title": title, "url": url }));
        let actions: Vec<_> = actions.collect();
        let card = json!({ "type": "AdaptiveCard", "version": "1.2", "body": body, "actions": actions });
        let attachment = json!({ "contentType": "application/vnd.microsoft.card.adaptive", "content": card });
        json!({ "type": "message", "attachments": [attachment] })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_without_a_queue_makes_one_total() {
        let topic = |queue: Option<&str>| {
            (
                "shop".to_owned(),
                AttentionReason::Unattended { queue: queue.map(str::to_owned), assignee: None },
            )
        };
        let counts = BTreeMap::from([(topic(None), 1), (topic(Some("support")), 2)]);
        let digest = Digest { to: Recipient::Slack, session_counts: counts, is_overdue: false };
        assert_eq!(DigestText::new(&digest, &Center::default(), None).to_plain(), "Waiting for the team: 3");
    }
}

//! Rasa's REST channel: it knows the conversation by its id and keeps its own state. `custom.done` ends its part.

use reqwest::header::HeaderMap;
use serde_json::{Value, json};

use super::Shared;
use super::buttons::{heard, message};
use crate::session::outside::{Said, Turn};
use crate::shard::api::outside::{Answer, Request};

impl Shared {
    /// Lets Rasa answer.
    pub(super) async fn rasa(&self, request: &Request, (turn, said): (&Turn, &Said)) -> Option<Answer> {
        let url = format!("{}/webhooks/rest/webhook", turn.bot.url.trim_end_matches('/'));
        let body = json!({ "sender": request.session.to_string(), "message": heard(said, usize::MAX) });
        let answer = self.speak(&url, HeaderMap::new(), &body, request.within).await?;
        let said = answer.as_array()?;
        // A picture is its address.
        let act =
            |one: &Value| message(&[&one["text"], &one["image"]], &one["buttons"], ("title", "payload"));
        let done = said.iter().find_map(|one| one["custom"]["done"].as_str());
        Some(Answer::Turn(said.iter().filter_map(act).collect(), done.map(str::to_owned)))
    }
}

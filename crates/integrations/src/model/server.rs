//! Sends a request to a model server, in the API that it requires.

use serde_json::Value;

use super::{chat, responses};
use crate::http::{self, Post};
use crate::{Failure, Shared};

pub(crate) struct ModelServer<'a> {
    pub(crate) shared: &'a Shared,
    pub(crate) url: &'a str,
    pub(crate) key: &'a str,
    pub(crate) key_header: Option<&'a str>,
}

impl ModelServer<'_> {
    /// Takes and returns the format of chat completions. It uses the Responses API if the URL names that, or
    /// if the server's error does.
    pub(crate) async fn complete(&self, body: &Value) -> Result<Value, Failure> {
        let respond = || async {
            self.send(responses::RESPONSES_PATH, &responses::translate_request(body))
                .await
                .map(responses::as_chat_completion)
        };
        if http::parse_url(self.url)?.path().trim_end_matches('/').ends_with(responses::RESPONSES_PATH) {
            return respond().await;
        }
        let mut chat_body = body.clone();
        for message in
            chat_body["messages"].as_array_mut().into_iter().flatten().filter_map(Value::as_object_mut)
        {
            message.remove(responses::OUTPUT_ITEMS_FIELD);
        }
        match self.send(chat::COMPLETIONS_PATH, &chat_body).await {
            Err(failure) if names_responses_api(&failure) => {
                respond().await.map_err(|second| if second.status() == Some(404) { failure } else { second })
            }
            result => result,
        }
    }

    pub(super) async fn send(&self, path: &str, body: &Value) -> Result<Value, Failure> {
        let mut base = http::parse_url(self.url)?;
        let root = base.path().trim_end_matches('/').trim_end_matches(chat::COMPLETIONS_PATH).to_owned();
        base.set_path(&root);
        // An Azure OpenAI deployment URL is recognized by its `api-version` parameter.
        let is_azure = base.query_pairs().any(|(name, _)| name == "api-version");
        let header = self.key_header.unwrap_or(if is_azure { "api-key" } else { "authorization" });
        let post = Post::json(http::endpoint(base.as_str(), path)?, body);
        let post = match self.key.trim() {
            "" => post,
            key if header.eq_ignore_ascii_case("authorization") => {
                post.with_header(header, &format!("Bearer {key}"))?
            }
            key => post.with_header(header, key)?,
        };
        http::parse_json(http::send(self.shared, post).await?.body()?)
    }
}

/// OpenAI accepts some models, and tools with others, only there.
fn names_responses_api(failure: &Failure) -> bool {
    let Failure::Http { status: 400 | 404, reason, .. } = failure else { return false };
    reason.contains(responses::RESPONSES_PATH) || reason.to_lowercase().contains("responses api")
}

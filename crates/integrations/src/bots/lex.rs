//! Amazon Lex V2 `RecognizeText`, signed with the configured key or with credentials from the environment.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

use holdfast_config::center::integrations::Lex;
use holdfast_domain::session::input::BotAct;
use holdfast_domain::session::outbound::{TranscriptEntry, TurnRequest};
use holdfast_shard_api::outbound::OutboundResult;
use object_store::RetryConfig;
use object_store::aws::{AmazonS3Builder, AwsAuthorizer, AwsCredential, AwsCredentialProvider};
use object_store::client::HttpRequest;
use parking_lot::Mutex;
use serde_json::{Value, json};

use super::buttons::{self, array_items};
use super::{BotAdapter, attachments, non_empty_answer, utterance};
use crate::http::{self, Post, Response};
use crate::{Failure, RequestContext};

const INPUT_CHARS_MAX: usize = 1_024;

pub(super) struct Adapter<'a> {
    pub(super) lex: &'a Lex,
    pub(super) turn: &'a TurnRequest,
    pub(super) message: &'a TranscriptEntry,
}

impl BotAdapter for Adapter<'_> {
    async fn build_request(&self, context: &RequestContext<'_>) -> Result<Post, Failure> {
        let lex = self.lex;
        let credential = match &lex.credentials {
            None => context.shared.aws_credentials.get(&lex.region).await?,
            Some(key) => Arc::new(AwsCredential {
                key_id: key.access_key_id.to_string(),
                secret_key: String::from(&*key.secret_access_key),
                token: key.session_token.as_deref().map(str::to_owned),
            }),
        };
        let mut body = json!({ "text": utterance(self.message, INPUT_CHARS_MAX) });
        if let Some(attachments) = attachments(self.turn, self.message) {
            body["requestAttributes"] = json!({ "attachments": attachments.to_string() });
        }
        let path = format!("/sessions/{}/text", context.request.session);
        let post = Post::json(http::endpoint(&self.turn.bot.url, &path)?, &body);
        sign_v4(post, &credential, &lex.region)
            .ok_or_else(|| Failure::invalid_request("cannot sign the request with these AWS credentials"))
    }

    fn parse_answer(&self, response: &Response) -> Result<OutboundResult, Failure> {
        parse(response.body()?, &self.lex.ends)
    }
}

/// The credential sources that an S3 bucket has: `AWS_*` variables, a web identity, or a container or
/// instance role. There is one provider per region, and it caches and renews its credentials.
#[derive(Default)]
pub(crate) struct EnvironmentCredentials(Mutex<HashMap<String, AwsCredentialProvider>>);

impl EnvironmentCredentials {
    async fn get(&self, region: &str) -> Result<Arc<AwsCredential>, Failure> {
        let provider = self.provider(region)?;
        // The library's error can quote a URL that contains the web identity token.
        let unavailable =
            |_| Failure::Unavailable("cannot obtain AWS credentials from the environment".into());
        provider.get_credential().await.map_err(unavailable)
    }

    fn provider(&self, region: &str) -> Result<AwsCredentialProvider, Failure> {
        let mut providers = self.0.lock();
        if let Some(provider) = providers.get(region) {
            return Ok(provider.clone());
        }
        // The library exposes its providers only through a bucket, which is never contacted.
        let bucket = AmazonS3Builder::from_env()
            .with_bucket_name("unused")
            .with_region(region)
            .with_s3_express(false)
            .with_retry(RetryConfig { max_retries: 0, ..RetryConfig::default() })
            .build()
            .map_err(|error| Failure::InvalidRequest(format!("invalid AWS environment: {error}")))?;
        Ok(providers.entry(region.to_owned()).or_insert_with(|| bucket.credentials().clone()).clone())
    }
}

fn sign_v4(mut post: Post, credential: &AwsCredential, region: &str) -> Option<Post> {
    // The signer panics on a value that cannot be part of a header.
    let mut in_headers = credential.token.iter().chain([&credential.key_id]);
    if in_headers.any(|value| !value.bytes().all(|byte| byte.is_ascii_graphic())) {
        return None;
    }
    let mut request = HttpRequest::new(post.body.clone().into());
    *request.method_mut() = reqwest::Method::POST;
    *request.uri_mut() = post.url.as_str().parse().ok()?;
    AwsAuthorizer::new(credential, "lex", region).try_authorize(&mut request, None).ok()?;
    post.headers.extend(request.into_parts().0.headers);
    Some(post)
}

/// Parses a response. `ends` maps the intents that end the step to their results.
///
/// # Errors
/// The body is invalid or has no message.
pub fn parse(body: &[u8], ends: &BTreeMap<String, String>) -> Result<OutboundResult, Failure> {
    let json = http::parse_json(body)?;
    let state =
        json.get("sessionState").ok_or_else(|| Failure::invalid_response("`sessionState` is missing"))?;
    non_empty_answer(
        array_items(&json["messages"]).filter_map(to_bot_act).collect(),
        step_result(state, ends),
    )
}

fn to_bot_act(message: &Value) -> Option<BotAct> {
    let card = &message["imageResponseCard"];
    let lines = match message["contentType"].as_str()? {
        "PlainText" => vec![&message["content"]],
        "ImageResponseCard" => vec![&card["title"], &card["subtitle"], &card["imageUrl"]],
        // SSML and custom payloads are meant for other clients.
        _ => return None,
    };
    buttons::message_with_buttons(&lines, &card["buttons"], "text", "value")
}

/// The step's result, if it ends. `Close` ends one intent, not the conversation.
fn step_result<'a>(state: &Value, ends: &'a BTreeMap<String, String>) -> Option<&'a str> {
    if state["dialogAction"]["type"] != "Close" {
        return None;
    }
    let name = state["intent"]["name"].as_str().unwrap_or_default();
    match (state["intent"]["state"].as_str(), ends.get(name)) {
        (Some("Fulfilled" | "ReadyForFulfillment"), Some(result)) => Some(result.as_str()),
        (Some("Fulfilled"), None) if name != "FallbackIntent" => None,
        // Lex did not understand, failed, or left the fulfillment to its caller.
        _ => Some("agent"),
    }
}

//! Tests of bots, webhooks, the mail server and push services. Each makes one attempt with the normal client,
//! past the circuit breaker. It sends synthetic data or only credentials, so it never reaches a customer.

use std::collections::BTreeMap;
use std::time::Duration;

use holdfast_api_types::time::Moment;
use holdfast_base::types::{PartyId, Role, Seq, SessionId};
use holdfast_config::center::Center;
use holdfast_config::center::integrations::{Bot, BotProtocol, Mail, Webhook};
use holdfast_config::center::messaging::Push;
use holdfast_domain::session::outbound::{EntryKind, OutboundRequest, TranscriptEntry, TurnRequest};
use holdfast_shard_api::outbound::Request;
use serde::Serialize;
use serde_json::json;
use utoipa::ToSchema;

use super::Kind;
use crate::http::{self, Post};
use crate::retry::Destination;
use crate::{Failure, Outbound, RequestContext, bots, email, push, signature};

const BOT_TIMEOUT: Duration = Duration::from_secs(15);
/// The service and the customer's message in a bot's test turn.
const TEST_SERVICE: &str = "holdfast-test";
const TEST_MESSAGE: &str = "Hello";
const SHOWN_REPLY_CHARS: usize = 300;

/// The step at which a test failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = IntegrationTestStage)]
pub enum Stage {
    /// No request can be built from the configuration.
    Configuration,
    /// The other side cannot be reached, or does not respond.
    Connection,
    /// It rejects the credentials.
    Authentication,
    /// It rejects the request for another reason.
    Request,
    /// Its response is not what the protocol requires.
    Response,
}

/// Why a test failed. It quotes no response, except the error message of a model server.
#[derive(Clone, Debug)]
pub struct TestFailure {
    pub stage: Stage,
    pub detail: String,
}

impl TestFailure {
    /// A failure at this stage.
    pub fn new(stage: Stage, detail: impl ToString) -> Self {
        Self { stage, detail: detail.to_string() }
    }

    /// Includes the server's own message, which can only quote the test's request.
    #[must_use]
    pub fn from_model_failure(failure: Failure) -> Self {
        let reason = match &failure {
            Failure::Http { reason, .. } if !reason.is_empty() => format!(": {}", &***reason),
            _ => String::new(),
        };
        let Self { stage, detail } = failure.into();
        Self { stage, detail: detail + &reason }
    }
}

impl From<Failure> for TestFailure {
    fn from(failure: Failure) -> Self {
        let stage = match &failure {
            Failure::InvalidRequest(_) => Stage::Configuration,
            Failure::NoOAuthToken(_) | Failure::Http { status: 401 | 403, .. } => Stage::Authentication,
            Failure::Smtp { stage: email::STAGE_AUTH, .. } => Stage::Authentication,
            Failure::Http { .. } => Stage::Request,
            Failure::Smtp { .. }
            | Failure::NotConnected(_)
            | Failure::Unavailable(_)
            | Failure::NoResponse
            | Failure::Saturated
            | Failure::CircuitOpen => Stage::Connection,
            Failure::InvalidResponse(_) | Failure::EmptyResponse(_) => Stage::Response,
        };
        Self::new(stage, failure)
    }
}

/// Each test returns a sentence that says what it checked. The caller bounds its duration.
impl Outbound {
    /// Sends a bot one message of a conversation that does not exist. A model with tools must call one.
    pub async fn test_bot(&self, center: &Center, name: &str, bot: &Bot) -> Result<String, TestFailure> {
        let mut bot = bot.clone();
        if let BotProtocol::Llm(llm) = &mut bot.protocol {
            // A word that asks for an agent would be answered without the model.
            llm.words.clear();
        }
        let seq = Seq(1);
        let nick = "Test".to_owned();
        let runtime = &self.0.runtime;
        let message = TranscriptEntry {
            seq,
            at: runtime.now(),
            party: Some(PartyId(1)),
            role: Role::Customer,
            nick: nick.clone(),
            text: TEST_MESSAGE.to_owned(),
            kind: EntryKind::Message(None),
        };
        let (data, transcript) = (BTreeMap::new(), vec![message]);
        let (party, language) = (PartyId(2), String::new());
        let actions =
            bot.actions.iter().filter_map(|name| Some((name.clone(), center.actions.get(name)?.clone())));
        let actions = actions.collect();
        let turn = TurnRequest {
            bot_name: name.to_owned(),
            bot,
            party,
            seq,
            customer_nick: nick,
            queued_turns: 0,
            data,
            transcript,
            actions,
            language,
        };
        let request = Request {
            id: self.test_id(),
            session: SessionId(runtime.random().to_be_bytes()),
            service: TEST_SERVICE.to_owned(),
            timeout: BOT_TIMEOUT,
            payload: OutboundRequest::BotTurn(turn.clone().into()),
        };
        let destination = Destination::for_test(Kind::Bot, name);
        let context = RequestContext { shared: &self.0, destination: &destination, request: &request };
        match &turn.bot.protocol {
            BotProtocol::Llm(llm) if llm.search_articles || !turn.actions.is_empty() => {
                let reply = bots::llm::test_tools(&context, llm, &turn)
                    .await
                    .map_err(TestFailure::from_model_failure)?;
                let reply: String = reply.chars().take(SHOWN_REPLY_CHARS).collect();
                return Ok(format!("The model called a tool, received its result, and replied: {reply}"));
            }
            BotProtocol::Llm(_) => {
                bots::take_turn(&context, &turn).await.map_err(TestFailure::from_model_failure)?
            }
            _ => bots::take_turn(&context, &turn).await?,
        };
        Ok("The bot responded to a test message.".to_owned())
    }

    /// Posts a signed event of the type `webhook.test`.
    pub async fn test_webhook(&self, name: &str, webhook: &Webhook) -> Result<&'static str, TestFailure> {
        let now = self.0.runtime.now();
        let body = json!({ "type": "webhook.test", "timestamp": Moment(now), "data": { "webhook": name } });
        let post = Post::json(http::parse_url(&webhook.url)?, &body);
        http::send(&self.0, signature::sign_with_id(&self.test_id(), now, post, &webhook.secrets)?).await?;
        Ok("The webhook accepted a signed test event.")
    }

    /// Connects and signs in, without sending an email.
    pub async fn test_mail(&self, mail: &Mail) -> Result<&'static str, TestFailure> {
        email::check(&self.0, mail).await?;
        Ok("The mail server accepted the connection and any credentials. No email was sent.")
    }

    /// Checks the credentials of a push service.
    pub async fn test_push(&self, name: &str, settings: &Push) -> Result<&'static str, TestFailure> {
        push::check(&self.0, name, settings, &self.test_id()).await
    }

    fn test_id(&self) -> String {
        format!("test-{:032x}", self.0.runtime.random())
    }
}

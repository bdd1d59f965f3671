//! Agent assist. Its requests store and send nothing, so no message, transfer or wrap-up waits for a model.

use std::num::NonZeroU32;
use std::sync::Arc;

use axum::Json;
use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use governor::clock::{Clock as _, DefaultClock};
use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};
use holdfast_api_types::errors::{Code, Problem};
use holdfast_base::limits::TEXT_BYTES;
use holdfast_config::center::{Center, Service};
use holdfast_integrations::bots::knowledge::texts_of;
use holdfast_integrations::knowledge::Knowledge;
use holdfast_integrations::knowledge::assist::{ModelMasks, Transcript, translate};
use holdfast_integrations::knowledge::search::SearchOptions;
use holdfast_integrations::model::{Client, Feature};
use holdfast_knowledge::eval::Generated;
use holdfast_knowledge::index::{Hit, Scope};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::to_problem;
use crate::http::{Body, meter};
use crate::policy::{ApiState, Caller, Permission, SessionPath, SessionPermit};
use crate::resource::{Routes, handlers};
use crate::routes::RouteState;

/// Assist requests per minute, for each caller on each node.
const REQUESTS_PER_MINUTE: NonZeroU32 = NonZeroU32::new(120).expect("it is not zero");
const ARTICLES_MAX: usize = 10;

pub(super) fn routes() -> Routes {
    handlers![suggest_articles, draft_reply, summarize_conversation, translate_text]
}

/// The rate limit. Its keys are authenticated accounts, so they are bounded.
pub struct AssistLimit(DefaultKeyedRateLimiter<String>);

impl Default for AssistLimit {
    fn default() -> Self {
        Self(RateLimiter::keyed(Quota::per_minute(REQUESTS_PER_MINUTE)))
    }
}

/// A conversation that the caller may read, and whose service has `assist`.
struct AssistedSession {
    permit: SessionPermit,
    knowledge: Arc<Knowledge>,
    center: Arc<Center>,
    masks: ModelMasks,
    model: Option<String>,
    may_read_internal: bool,
}

impl FromRequestParts<Arc<ApiState>> for AssistedSession {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &Arc<ApiState>) -> Result<Self, Problem> {
        let caller = Caller::from_request_parts(parts, state).await?;
        let SessionPath(session) = SessionPath::from_request_parts(parts, state).await?;
        let permit = caller.session_permit(session).await?;
        let center = state.center();
        caller.rights().require(Permission::UseAssist)?;
        let unit = &permit.summary().head.unit;
        let may_read_internal = caller.rights().covers(Permission::ReadInternal, unit, false);
        let service = center.services.get(&permit.summary().head.service);
        let service: &Service = service.filter(|service| service.assist).ok_or(Code::AssistOff)?;
        if let Err(until) = RouteState::get_or_init(state).assist_limit.0.check_key(&caller.audit_name()) {
            meter::count_shed("assist");
            let wait = until.wait_time_from(DefaultClock::default().now());
            return Err(Problem::retry_after(Code::TooFast, wait.as_millis() as u64));
        }
        let masks = ModelMasks::for_service(&center, service);
        let model = service.assist_model.clone();
        let knowledge = state.knowledge.get().ok_or(Code::Closing)?.clone();
        Ok(Self { permit, knowledge, center, masks, model, may_read_internal })
    }
}

impl AssistedSession {
    fn customer_language(&self) -> &str {
        self.permit.summary().language()
    }

    fn scope(&self, includes_internal: bool) -> Scope {
        let head = &self.permit.summary().head;
        let (unit, service) = (Some(head.unit.clone()), Some(head.service.clone()));
        Scope { unit, service, language: self.customer_language().to_owned(), includes_internal }
    }

    fn client(&self, feature: Feature) -> Result<Client, Code> {
        self.knowledge
            .outbound
            .model_client(&self.center, self.model.as_ref(), feature)
            .ok_or(Code::AssistOff)
    }

    async fn transcript(&self, client: &Client) -> Result<Transcript, Problem> {
        self.permit.transcript_for_model(&self.masks, client.model.context_chars as usize).await
    }
}

/// It becomes part of a prompt, and a customer can choose it, so it must be a code.
fn language_code(typed: &str) -> Result<String, Problem> {
    holdfast_text::language::normalize_tag(typed)
        .ok_or_else(|| Problem::malformed("language", "`language` must be a code such as de or pt-BR"))
}

fn check_text(field: &'static str, text: &str) -> Result<(), Problem> {
    if text.len() > TEXT_BYTES {
        return Err(Problem::too_large(field, TEXT_BYTES as u64));
    }
    if text.trim().is_empty() {
        Err(Problem::malformed(field, "The text must not be empty."))
    } else {
        Ok(())
    }
}

/// What to search for.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct AssistQuery {
    /// A customer's message, or search words.
    query: String,
    /// From 1 to 10; by default 3.
    limit: Option<usize>,
}

/// The articles for a query.
#[derive(Serialize, ToSchema)]
struct SuggestedArticles {
    /// Best first.
    articles: Vec<SuggestedArticle>,
}

#[derive(Serialize, ToSchema)]
struct SuggestedArticle {
    id: String,
    title: String,
    /// Markdown.
    text: String,
    /// From 0 to 100.
    score: u32,
    internal: bool,
    /// What the customer can be sent: the text or its best passage, and its link. Null if it is internal.
    #[schema(required)]
    message: Option<String>,
}

fn suggested_article(hit: &Hit) -> SuggestedArticle {
    let article = hit.article();
    SuggestedArticle {
        id: article.id.clone(),
        title: article.title.clone(),
        text: article.text.clone(),
        score: hit.percent(),
        internal: article.internal,
        message: (!article.internal).then(|| article.excerpt(hit.best_passage())),
    }
}

/// Find articles for a conversation
///
/// Searches the articles of the conversation's service, without a model. Bot accounts and the staff of other units
/// get only public ones.
#[utoipa::path(post, path = "/v1/sessions/{session}/assist/articles", tag = "knowledge", request_body = AssistQuery,
    responses((status = 200, body = SuggestedArticles), (status = 409, description = "assist_off")))]
async fn suggest_articles(
    assisted: AssistedSession,
    Body(body): Body<AssistQuery>,
) -> Result<Json<SuggestedArticles>, Problem> {
    check_text("query", &body.query)?;
    let mut search = SearchOptions::new(Feature::AgentSearch, assisted.scope(assisted.may_read_internal));
    search.limit = body.limit.unwrap_or(search.limit).clamp(1, ARTICLES_MAX);
    let library = assisted.knowledge.library().await.map_err(to_problem)?;
    let found = library.find(&search, &assisted.masks.apply(&body.query)).await.map_err(to_problem)?;
    Ok(Json(SuggestedArticles { articles: found.hits.iter().map(suggested_article).collect() }))
}

/// A generated reply.
#[derive(Serialize, ToSchema)]
struct AssistDraft {
    /// With the titles and links of its sources. Null if the public articles have no answer.
    #[schema(required)]
    text: Option<String>,
    sources: Vec<SuggestedArticle>,
}

/// Draft a reply
///
/// Answers the customer's latest question from public articles. A reply with an invented citation, link or number
/// gives `model_failed`. Nothing is sent or stored.
#[utoipa::path(post, path = "/v1/sessions/{session}/assist/draft", tag = "knowledge",
    responses((status = 200, body = AssistDraft), (status = 409, description = "assist_off"),
        (status = 424, description = "model_failed")))]
async fn draft_reply(assisted: AssistedSession) -> Result<Json<AssistDraft>, Problem> {
    let client = assisted.client(Feature::Draft)?;
    let transcript = assisted.transcript(&client).await?;
    let library = assisted.knowledge.library().await.map_err(to_problem)?;
    let generated = transcript.draft(&library, &client, assisted.scope(false)).await.map_err(to_problem)?;
    match generated {
        Some(Generated::Reply(reply)) => {
            let text = reply.with_sources(texts_of(&assisted.center, assisted.customer_language()).source);
            Ok(Json(AssistDraft {
                text: Some(text),
                sources: reply.sources.iter().map(suggested_article).collect(),
            }))
        }
        Some(Generated::Rejected(reason)) => Err(Problem {
            detail: format!("The draft was discarded: {reason}.").into(),
            ..Code::ModelFailed.into()
        }),
        Some(Generated::Declined | Generated::Solved) | None => {
            Ok(Json(AssistDraft { text: None, sources: Vec::new() }))
        }
    }
}

/// The options of a summary.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct AssistSummaryOptions {
    /// By default `en`.
    language: Option<String>,
}

/// A generated summary.
#[derive(Serialize, ToSchema)]
struct AssistSummary {
    /// Empty if the customer has not written.
    text: String,
    /// Whether the start of the conversation did not fit the model's `context_chars`.
    cut: bool,
}

/// Summarize a conversation
///
/// The model receives the public messages, masked. Nothing is stored; save the result as a note.
#[utoipa::path(post, path = "/v1/sessions/{session}/assist/summary", tag = "knowledge",
    request_body = AssistSummaryOptions,
    responses((status = 200, body = AssistSummary), (status = 409, description = "assist_off"),
        (status = 424, description = "model_failed")))]
async fn summarize_conversation(
    assisted: AssistedSession,
    Body(body): Body<AssistSummaryOptions>,
) -> Result<Json<AssistSummary>, Problem> {
    let client = assisted.client(Feature::Summary)?;
    let language = language_code(body.language.as_deref().unwrap_or("en"))?;
    let transcript = assisted.transcript(&client).await?;
    let mut text = transcript.summarize(&client, &language).await.map_err(to_problem)?;
    text.truncate(text.floor_char_boundary(TEXT_BYTES / 4));
    Ok(Json(AssistSummary { text, cut: transcript.is_truncated }))
}

/// A text and its language.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct AssistTranslation {
    text: String,
    /// The target language; by default the customer's.
    language: Option<String>,
}

/// Translate a text
///
/// The text passes the service's `masks`. The model gets placeholders for the matches of `bot_masks`, and a result
/// that loses one gives `model_failed`. Nothing is sent or stored.
#[utoipa::path(post, path = "/v1/sessions/{session}/assist/translation", tag = "knowledge",
    request_body = AssistTranslation,
    responses((status = 200, body = AssistTranslation), (status = 409, description = "assist_off"),
        (status = 424, description = "model_failed")))]
async fn translate_text(
    assisted: AssistedSession,
    Body(body): Body<AssistTranslation>,
) -> Result<Json<AssistTranslation>, Problem> {
    check_text("text", &body.text)?;
    let client = assisted.client(Feature::Translation)?;
    let language = language_code(body.language.as_deref().unwrap_or(assisted.customer_language()))?;
    let text = translate(&client, &assisted.masks, &body.text, &language).await.map_err(to_problem)?;
    Ok(Json(AssistTranslation { text, language: Some(language) }))
}

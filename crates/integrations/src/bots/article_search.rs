//! The built-in tool of an `llm` bot that searches the public articles. It changes nothing, so it runs inside
//! a turn and is not stored.

use holdfast_api_types::bot_turn::userdata_value;
use holdfast_domain::session::outbound::TurnRequest;
use holdfast_knowledge::index::Scope;
use serde_json::{Value, json};

use super::knowledge::{unavailable, wait_for_library};
use super::tools;
use crate::knowledge::search::SearchOptions;
use crate::model::Feature;
use crate::{Failure, RequestContext};

pub(super) const NAME: &str = "search_articles";

pub(super) fn declare() -> Value {
    let query = json!({ "type": "string", "description": "The question, in the customer's language." });
    let parameters = json!({ "type": "object", "properties": { "query": query }, "required": ["query"] });
    tools::declare(NAME, "Searches the company's help articles.", &parameters)
}

/// The tool's result for the model.
pub(super) async fn search_articles(
    context: &RequestContext<'_>,
    turn: &TurnRequest,
    arguments: &str,
) -> Result<String, Failure> {
    let arguments: Value = serde_json::from_str(arguments).unwrap_or_default();
    let Some(query) =
        arguments.get("query").filter(|query| query.is_string() || query.is_number()).map(userdata_value)
    else {
        return Ok("The call is invalid: `query` must be a string.".to_owned());
    };
    let library = wait_for_library(context).await?;
    let unit = library.center.services.get(&context.request.service).map(|service| service.unit.clone());
    let language = turn.language.clone();
    let service = Some(context.request.service.clone());
    let scope = Scope { unit: Some(unit.unwrap_or_default()), service, language, includes_internal: false };
    let found =
        library.find(&SearchOptions::new(Feature::BotLookup, scope), &query).await.map_err(unavailable)?;
    let articles = found.offered().iter().map(|hit| {
        let article = hit.article();
        json!({ "title": article.title, "text": article.excerpt(hit.best_passage()) })
    });
    Ok(json!({ "articles": articles.collect::<Vec<_>>() }).to_string())
}

//! Searches responses and renders the matches: by shortcut first, then by name, category and text.

use holdfast_api_types::content::ContentJson;
use holdfast_config::center::flow::templates::{FuelBudget, TemplateError};
use holdfast_text::matching::search_key;
use holdfast_text::normalize::fold_name;
use serde::Serialize;
use utoipa::ToSchema;

use super::{Effects, Response, Responses, TemplateVars};

const LISTING_BYTES_MAX: usize = 2 * 1024 * 1024;

/// A response, ready to send.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = StandardResponse)]
pub struct Found {
    pub name: String,
    /// The abbreviation that finds it first.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub shortcut: Option<String>,
    /// Its category, such as `orders/refunds`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub category: Option<String>,
    /// The rendered text, in the customer's language. Empty for a macro that sends nothing.
    pub text: String,
    /// The language of `text`. Absent if the response names none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub language: Option<String>,
    /// Structured content shown with the text.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub content: Option<ContentJson>,
    /// Name of the attached file, which `POST /v1/sessions/{session}/response-files` sends.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub file: Option<String>,
    /// The changes that the client makes to the conversation after sending.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub effects: Option<Effects>,
}

/// The result of a search.
#[derive(Debug, Default)]
pub struct Listing {
    /// Best match first.
    pub matches: Vec<Found>,
    /// The responses that failed to render. They are listed as written, so that the agent notices.
    pub failures: Vec<(String, TemplateError)>,
}

/// The responses that match a query; all of them if it is empty. Rendering shares one budget.
#[must_use]
pub fn find(
    responses: &Responses,
    units: &[String],
    query: &str,
    vars: &TemplateVars,
    limit: usize,
) -> Listing {
    let query = Query { literal: fold_name(query), normalized: search_key(query) };
    let own = responses.iter().filter(|(_, response)| response.is_usable_by(units));
    let mut matches: Vec<_> = own
        .filter_map(|(name, response)| Some((query.rank(name, response, vars)?, name, response)))
        .collect();
    matches.sort_by_key(|(rank, name, _)| (*rank, *name));
    let mut listing = Listing::default();
    let mut budget = FuelBudget::default();
    let mut bytes = 0;
    for (_, name, response) in matches.into_iter().take(limit) {
        let template = response.text.text([vars.language.as_str()]);
        let text = vars.render(template, &mut budget).unwrap_or_else(|error| {
            listing.failures.push((name.clone(), error));
            template.to_owned()
        });
        bytes += text.len();
        listing.matches.push(to_found(name, response, template, text));
        if bytes >= LISTING_BYTES_MAX {
            break;
        }
    }
    listing
}

struct Query {
    /// The query with its punctuation and emoji kept, because a shortcut may consist of those.
    literal: String,
    /// The query's words, normalized by [`search_key`].
    normalized: String,
}

impl Query {
    /// How well a response matches; smaller is better.
    fn rank(&self, name: &str, response: &Response, vars: &TemplateVars) -> Option<usize> {
        let shortcut = response.shortcut.as_deref().unwrap_or_default();
        let category = response.category.as_deref().unwrap_or_default();
        let text = response.text.text([vars.language.as_str()]);
        let by_key = |text: &str, fits: fn(&str, &str) -> bool| {
            !self.normalized.is_empty() && fits(&search_key(text), &self.normalized)
        };
        let starts: fn(&str, &str) -> bool = |text, key| text.starts_with(key);
        let word_starts: fn(&str, &str) -> bool = |text, key| format!(" {text}").contains(&format!(" {key}"));
        let contains: fn(&str, &str) -> bool = |text, key| text.contains(key);
        let tests: [&dyn Fn() -> bool; 7] = [
            &|| !shortcut.is_empty() && fold_name(shortcut) == self.literal,
            &|| by_key(shortcut, |text, key| text == key),
            &|| {
                !shortcut.is_empty()
                    && (fold_name(shortcut).starts_with(&self.literal) || by_key(shortcut, starts))
            },
            &|| fold_name(name).starts_with(&self.literal) || by_key(name, starts),
            &|| by_key(&format!("{name} {category}"), word_starts),
            &|| by_key(text, contains),
            &|| self.normalized.is_empty() && fold_name(text).contains(&self.literal),
        ];
        tests.iter().position(|test| test())
    }
}

fn to_found(name: &str, response: &Response, template: &str, text: String) -> Found {
    // Use the content in the same language as the text.
    let language = response.text.0.iter().find(|(_, text)| *text == template).map(|(language, _)| language);
    let content = language.and_then(|language| response.content.get(language));
    let content = content.or_else(|| response.content.get("")).or_else(|| response.content.values().next());
    Found {
        name: name.to_owned(),
        shortcut: response.shortcut.clone(),
        category: response.category.clone(),
        text,
        language: language.filter(|language| !language.is_empty()).cloned(),
        content: content.map(ContentJson::from),
        file: response.file.as_ref().map(|(name, _)| name.clone()),
        effects: response.effects.non_empty(),
    }
}

//! Finds responses by what somebody types: the shortcut first, then names, then words.

use serde::Serialize;
use utoipa::ToSchema;

use super::{Known, Response, Responses};
use crate::edge::wire::content::ContentJson;
use crate::words::typed::fold;

/// A response as one answers with it.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = StandardResponse)]
pub struct Found {
    /// Its name.
    pub name: String,
    /// What one types to find it first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shortcut: Option<String>,
    /// Where it stands among others.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub category: Option<String>,
    /// The text, filled in, in the customer's language.
    pub text: String,
    /// What is shown beside the text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub content: Option<ContentJson>,
    /// The name of the file that goes with it: `POST /v1/sessions/{session}/response-files` sends it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
}

/// The responses that the typed words fit, the best first; all of them when nothing was typed yet.
#[must_use]
pub fn find(
    responses: &Responses,
    units: &[String],
    typed: &str,
    (known, most): (&Known, usize),
) -> Vec<Found> {
    let typed = fold(typed);
    let own = responses.iter().filter(|(_, response)| response.is_for(units));
    let mut fitting: Vec<_> = own
        .filter_map(|(name, response)| Some((rank(name, response, &typed, known)?, name, response)))
        .collect();
    fitting.sort_by_key(|(rank, name, _)| (*rank, *name));
    fitting.into_iter().take(most).map(|(_, name, response)| filled(name, response, known)).collect()
}

fn languages(known: &Known) -> impl Iterator<Item = &str> {
    known.languages.iter().map(String::as_str)
}

/// How well it fits; smaller is better.
fn rank(name: &str, response: &Response, typed: &str, known: &Known) -> Option<u8> {
    let (name, shortcut) = (fold(name), response.shortcut.as_deref().map(fold).unwrap_or_default());
    let words = [name.as_str(), response.category.as_deref().unwrap_or_default()].join("/");
    let begins =
        |text: &str| fold(text).split(|c: char| !c.is_alphanumeric()).any(|word| word.starts_with(typed));
    let fits = [
        !shortcut.is_empty() && shortcut == typed,
        !shortcut.is_empty() && shortcut.starts_with(typed),
        name.starts_with(typed),
        begins(&words),
        begins(response.text.text(languages(known)))
            || fold(response.text.text(languages(known))).contains(typed),
    ];
    fits.iter().position(|fits| *fits).and_then(|place| u8::try_from(place).ok())
}

fn filled(name: &str, response: &Response, known: &Known) -> Found {
    let template = response.text.text(languages(known));
    // The content of the language that the text has.
    let language = response.text.0.iter().find(|(_, text)| *text == template).map(|(language, _)| language);
    let content = language.and_then(|language| response.content.get(language));
    let content = content.or_else(|| response.content.get("")).or_else(|| response.content.values().next());
    Found {
        name: name.to_owned(),
        shortcut: response.shortcut.clone(),
        category: response.category.clone(),
        text: known.text(template),
        content: content.map(ContentJson::from),
        file: response.file.as_ref().map(|(name, _)| name.clone()),
    }
}

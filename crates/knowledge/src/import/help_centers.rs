//! Entries of the article lists of Zendesk's and Intercom's APIs.

use serde_json::Value;
use url::Url;

use super::{Candidate, SkipReason};
use crate::audience::{AudienceEvidence, AudienceFields, Verdict};
use crate::{Article, html};

/// The article and its translations; `None` if the entry is from neither API.
pub(super) fn read_articles(entry: &Value, base: Option<&Url>) -> Option<Vec<Result<Candidate, SkipReason>>> {
    let id = entry["id"].as_str().map_or_else(|| entry["id"].to_string(), str::to_owned);
    let is_zendesk =
        entry["id"].is_number() && entry.get("body").is_some() && entry.get("html_url").is_some();
    if is_zendesk {
        let language = entry["locale"].as_str();
        let id = format!("zendesk{id}-{}", language.unwrap_or_default());
        return Some(vec![read_article(id, language, entry, AudienceFields::default(), base)]);
    }
    if entry["type"] == "internal_article" {
        // Without a prefix, it replaces the public copy that 0.4.0 made of it.
        let internal = AudienceFields { verdict: Verdict::Internal, ..AudienceFields::default() };
        return Some(vec![read_article(id, entry["locale"].as_str(), entry, internal, base)]);
    }
    if entry["type"] != "article" || entry.get("body").is_none() {
        return None;
    }
    let id = format!("intercom{id}");
    let default = entry["default_locale"].as_str();
    let translations = entry["translated_content"].as_object().into_iter().flatten();
    let others = translations.filter(|(language, it)| it.is_object() && Some(language.as_str()) != default);
    let all =
        std::iter::once((default, entry)).chain(others.map(|(language, it)| (Some(language.as_str()), it)));
    // A translation has its own state, but shares the article's restrictions.
    let shared = entry.as_object()?.iter().filter(|(name, _)| *name != "state");
    let shared =
        AudienceFields::default().with_json(&shared.map(|(name, value)| (name, value.clone())).collect());
    let id = |language: Option<&str>| format!("{id}-{}", language.unwrap_or_default());
    Some(
        all.map(|(language, content)| read_article(id(language), language, content, shared.clone(), base))
            .collect(),
    )
}

fn read_article(
    id: String,
    language: Option<&str>,
    content: &Value,
    shared: AudienceFields,
    base: Option<&Url>,
) -> Result<Candidate, SkipReason> {
    let mut evidence = AudienceEvidence::unless_draft(shared.with_json(content))?;
    let url = content
        .get("html_url")
        .unwrap_or(&content["url"])
        .as_str()
        .and_then(|url| html::resolve_link(url, base));
    let article = Article {
        id,
        title: content["title"].as_str().unwrap_or_default().to_owned(),
        text: html::convert_fragment(
            content["body"].as_str().unwrap_or_default(),
            url.as_ref().or(base),
            &mut evidence,
        )?,
        language: language.map(str::to_owned),
        url: url.map(String::from),
        ..Article::default()
    };
    Ok((article, evidence))
}

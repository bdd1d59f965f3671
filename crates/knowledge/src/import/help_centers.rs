//! Entries of the article lists of Zendesk's and Intercom's APIs.

use serde_json::Value;
use url::Url;

use super::Cause;
use crate::{Article, html};

/// The article and its translations; `None` if the entry is from neither API.
pub(super) fn articles(entry: &Value, base: Option<&Url>) -> Option<Vec<Result<Article, Cause>>> {
    let id = entry["id"].as_str().map_or_else(|| entry["id"].to_string(), str::to_owned);
    let is_zendesk =
        entry["id"].is_number() && entry.get("body").is_some() && entry.get("html_url").is_some();
    if is_zendesk {
        let is_restricted = !entry["user_segment_id"].is_null() || !entry["user_segment_ids"][0].is_null();
        let article = article(&format!("zendesk{id}"), entry["locale"].as_str(), entry, base);
        return Some(vec![article.map(|article| Article { internal: is_restricted, ..article })]);
    }
    if entry["type"] != "article" || entry.get("body").is_none() {
        return None;
    }
    let (id, default) = (format!("intercom{id}"), entry["default_locale"].as_str());
    let translations = entry["translated_content"].as_object().into_iter().flatten();
    let others = translations.filter(|(language, it)| it.is_object() && Some(language.as_str()) != default);
    let all =
        std::iter::once((default, entry)).chain(others.map(|(language, it)| (Some(language.as_str()), it)));
    Some(all.map(|(language, content)| article(&id, language, content, base)).collect())
}

fn article(id: &str, language: Option<&str>, content: &Value, base: Option<&Url>) -> Result<Article, Cause> {
    if content["draft"] == true || content["state"] == "draft" {
        return Err(Cause::Draft);
    }
    let url =
        content.get("html_url").unwrap_or(&content["url"]).as_str().and_then(|url| html::resolve(url, base));
    Ok(Article {
        id: format!("{id}-{}", language.unwrap_or_default()),
        title: content["title"].as_str().unwrap_or_default().to_owned(),
        text: html::fragment(content["body"].as_str().unwrap_or_default(), url.as_ref().or(base))?,
        language: language.map(str::to_owned),
        url: url.map(String::from),
        ..Article::default()
    })
}

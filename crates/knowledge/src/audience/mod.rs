//! Decides who may read an article, for every format. In doubt, it is internal.

mod fields;
pub(crate) mod words;

use holdfast_spreadsheet::shorten;

pub(crate) use self::fields::{AudienceFields, Purpose, Verdict};
use crate::Article;
use crate::markup::{self, Dialect};

/// The lines in which metadata without a front matter's fences is looked for.
const METADATA_LINES_MAX: usize = 12;

/// What staff should check in an article.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Concern {
    #[error("it is internal, because `{0}` is not understood; correct or remove that field to publish it")]
    UnknownValue(String),
    #[error("it is internal because of `{0}`; change that to publish it")]
    Marked(String),
    #[error("it is internal because of `{0}`; set the field `internal` to no to publish it")]
    Wording(String),
    #[error(
        "it is internal, because `{0}` may hide text; remove that markup or format it as code to publish it"
    )]
    UnknownMarkup(String),
    #[error("it is internal, because it has no text besides markup")]
    OnlyMarkup,
    #[error("markup such as `{0}` was removed; check the text, or format the markup as code to keep it")]
    Removed(String),
}

/// What a file says about an article, besides its title and text.
#[derive(Clone, Default)]
pub(crate) struct AudienceEvidence {
    pub fields: AudienceFields,
    /// Further titles: of the web page, of the worksheet, or above the table.
    pub captions: Vec<String>,
    /// From the conversion of its markup.
    pub concern: Option<Concern>,
}

/// Sets the audience of a valid, imported article.
pub(crate) fn decide_audience(
    article: &mut Article,
    is_path_internal: bool,
    evidence: AudienceEvidence,
) -> Option<Concern> {
    let AudienceEvidence { fields: AudienceFields { verdict, warning_text }, captions, concern } = evidence;
    if verdict >= Verdict::Internal || is_path_internal {
        article.internal = true;
        return None;
    }
    let restriction = match verdict {
        Verdict::Unrecognized => Some(Concern::UnknownValue(warning_text)),
        Verdict::Suspect => Some(Concern::Marked(warning_text)),
        Verdict::Unspecified if !words::is_marked_internal(&article.title) => {
            suspect_wording(article, &captions).map(Concern::Wording)
        }
        Verdict::Unspecified | Verdict::Public | Verdict::Internal | Verdict::Draft => None,
    };
    let concern = restriction.or(concern);
    article.internal = concern.as_ref().is_some_and(|it| !matches!(it, Concern::Removed(_)));
    article.enforce_public_rules().or(concern)
}

/// A title or line that may be a mark, but may also be about something internal.
fn suspect_wording(article: &Article, captions: &[String]) -> Option<String> {
    let is_mark = |(number, line): &(usize, &str)| {
        let start = &line[..line.ceil_char_boundary(words::LABEL_BYTES_MAX + 1)];
        let first = || words::segments(start).next()?.split(['.', ',']).next();
        let field = start.split_once([':', '=']).filter(|_| *number < METADATA_LINES_MAX);
        line.starts_with('#') && words::is_marked_internal(line)
            || !line.starts_with(['-', ' ']) && first().is_some_and(words::is_internal_label)
            || field.is_some_and(|(name, value)| Purpose::from_name(name).verdict(value) >= Verdict::Internal)
    };
    let title = captions.iter().chain([&article.title]).find(|title| words::may_be_marked(title));
    let line = || article.text.lines().filter(|line| !line.is_empty()).enumerate().find(is_mark);
    title.map(|title| shorten(title)).or_else(|| line().map(|(_, line)| shorten(line)))
}

impl Article {
    /// Enforces what holds for every public article, whether imported, typed or stored by an earlier release: its
    /// title is not marked as internal, and it has neither HTML nor markup that only a site generator would
    /// use. It removes the markup or makes the article internal. A second call changes nothing.
    pub fn enforce_public_rules(&mut self) -> Option<Concern> {
        if self.internal {
            return None;
        }
        self.try_publish().unwrap_or_else(|restriction| {
            self.internal = true;
            Some(restriction)
        })
    }

    fn try_publish(&mut self) -> Result<Option<Concern>, Concern> {
        if words::is_marked_internal(&self.title) {
            return Err(Concern::Marked(shorten(&self.title)));
        }
        let title = markup::strip(&self.title, Dialect::Text)?;
        let text = markup::strip(&self.text, Dialect::Text)?;
        // A title is not Markdown.
        let plain_title =
            if title.first_removed.is_some() { title.text.replace("**", "") } else { title.text };
        let Some(removed) = text.first_lost.or(text.first_removed).or(title.first_removed) else {
            return Ok(None);
        };
        let cleaned = Self { title: plain_title, text: text.text, ..self.clone() }
            .validated()
            .map_err(|_| Concern::OnlyMarkup)?;
        if words::is_marked_internal(&cleaned.title) {
            return Err(Concern::Marked(shorten(&cleaned.title)));
        }
        // Removing markup can join the pieces of other markup.
        for part in [&cleaned.title, &cleaned.text] {
            if let Some(remaining) = markup::strip(part, Dialect::Text)?.first_removed {
                return Err(Concern::UnknownMarkup(remaining));
            }
        }
        *self = cleaned;
        Ok(Some(Concern::Removed(removed)))
    }
}

//! Decides who may read an article, for every format. In doubt, it is internal.

mod fields;
pub(crate) mod words;

use holdfast_spreadsheet::shorten;

pub(crate) use self::fields::{Fields, Purpose, Verdict};
use crate::Article;
use crate::markup::{self, Dialect};

/// The lines in which metadata without a front matter's fences is looked for.
const HEAD_LINES: usize = 12;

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
pub(crate) struct Evidence {
    pub fields: Fields,
    /// Further titles: of the web page, of the worksheet, or above the table.
    pub captions: Vec<String>,
    /// From the conversion of its markup.
    pub concern: Option<Concern>,
}

/// Sets the audience of a valid, imported article.
pub(crate) fn decide(article: &mut Article, is_path_internal: bool, evidence: Evidence) -> Option<Concern> {
    let Evidence { fields: Fields { verdict, shown }, captions, concern } = evidence;
    if verdict >= Verdict::Internal || is_path_internal {
        article.internal = true;
        return None;
    }
    let doubt = match verdict {
        Verdict::Unknown => Some(Concern::UnknownValue(shown)),
        Verdict::Suspect => Some(Concern::Marked(shown)),
        Verdict::Silent if !words::is_marked(&article.title) => {
            wording(article, &captions).map(Concern::Wording)
        }
        Verdict::Silent | Verdict::Public | Verdict::Internal | Verdict::Draft => None,
    };
    let concern = doubt.or(concern);
    article.internal = concern.as_ref().is_some_and(|it| !matches!(it, Concern::Removed(_)));
    article.screen().or(concern)
}

/// A title or line that may be a mark, but may also be about something internal.
fn wording(article: &Article, captions: &[String]) -> Option<String> {
    let is_mark = |(number, line): &(usize, &str)| {
        let start = &line[..line.ceil_char_boundary(words::LABEL_BYTES + 1)];
        let first = || words::segments(start).next()?.split(['.', ',']).next();
        let field = start.split_once([':', '=']).filter(|_| *number < HEAD_LINES);
        line.starts_with('#') && words::is_marked(line)
            || !line.starts_with(['-', ' ']) && first().is_some_and(words::is_label)
            || field.is_some_and(|(name, value)| Purpose::of(name).verdict(value) >= Verdict::Internal)
    };
    let title = captions.iter().chain([&article.title]).find(|title| words::may_be_marked(title));
    let line = || article.text.lines().filter(|line| !line.is_empty()).enumerate().find(is_mark);
    title.map(|title| shorten(title)).or_else(|| line().map(|(_, line)| shorten(line)))
}

impl Article {
    /// Enforces what holds for every public article, whether imported, typed or stored by an earlier release: its
    /// title is not marked as internal, and it has neither HTML nor markup that only a site generator would
    /// use. It removes the markup or makes the article internal. A second call changes nothing.
    pub fn screen(&mut self) -> Option<Concern> {
        if self.internal {
            return None;
        }
        self.try_publish().unwrap_or_else(|doubt| {
            self.internal = true;
            Some(doubt)
        })
    }

    fn try_publish(&mut self) -> Result<Option<Concern>, Concern> {
        if words::is_marked(&self.title) {
            return Err(Concern::Marked(shorten(&self.title)));
        }
        let title = markup::plain(&self.title, Dialect::Text)?;
        let text = markup::plain(&self.text, Dialect::Text)?;
        // A title is not Markdown.
        let plain_title = if title.removed.is_some() { title.text.replace("**", "") } else { title.text };
        let Some(removed) = text.lost.or(text.removed).or(title.removed) else { return Ok(None) };
        let cleaned = Self { title: plain_title, text: text.text, ..self.clone() }
            .validated()
            .map_err(|_| Concern::OnlyMarkup)?;
        if words::is_marked(&cleaned.title) {
            return Err(Concern::Marked(shorten(&cleaned.title)));
        }
        // Removing markup can join the pieces of other markup.
        for part in [&cleaned.title, &cleaned.text] {
            if let Some(left) = markup::plain(part, Dialect::Text)?.removed {
                return Err(Concern::UnknownMarkup(left));
            }
        }
        *self = cleaned;
        Ok(Some(Concern::Removed(removed)))
    }
}

//! The one template of all emails to customers, as text and as HTML: replies, automatic messages, answers to
//! web customers, and ratings. A reply to it may quote all of it without marks, so [`Brand::known_opening`] and
//! [`Brand::known_ending`] must list whatever it adds to the messages.

mod brand;
mod forward;
mod layout;
mod words;

use std::collections::BTreeMap;

use holdfast_base::types::{PartyId, Time};
use holdfast_channel_adapters::Markup;
use holdfast_channel_adapters::render::{html, markdown};
use holdfast_config::center::Center;
use holdfast_domain::session::forward::split_remark_and_quote;
use holdfast_domain::session::{Session, reference};
use jiff::Timestamp;
use lettre::message::{MultiPart, SinglePart};

pub(crate) use self::brand::Brand;
use self::brand::{LOGO_ID, MUTED_STYLE};
pub(crate) use self::forward::{forward_to_html, forward_to_plain};
pub(crate) use self::layout::width_attribute;
use self::layout::{direction, split_by_direction};
pub(crate) use self::words::subject;
use crate::Shared;
use crate::link::Link;
use crate::push::page_path;

/// The messages that an email quotes, and the bytes of each. Together they stay within 8 KiB.
const QUOTE_LIMITS: (usize, usize) = (3, 2_600);
const QUOTE_STYLE: &str = "margin:4px 0;padding:0 12px;border:0;border-left:2px solid #d1d5db";
const RATING_LINK_TTL_MS: u64 = 7 * 24 * 3_600_000;
/// Stands for any URL in a known text.
const URL_PLACEHOLDER: &str = "https://link";

#[derive(Clone, Default)]
pub(crate) struct Body {
    pub text_paragraphs: Vec<String>,
    pub html_paragraphs: Vec<String>,
    pub inline_pictures: Vec<SinglePart>,
    brand: Brand,
}

/// An earlier public message.
pub(crate) struct QuotedMessage {
    pub author: String,
    pub at: Time,
    pub text: String,
    /// A customer's text is not Markdown.
    pub by_customer: bool,
    /// Neither is what a forward quotes.
    pub in_forward: bool,
}

impl Body {
    pub(crate) fn new(brand: Brand) -> Self {
        Self { brand, ..Self::default() }
    }

    pub(crate) fn push_plain(&mut self, text: String) {
        self.html_paragraphs.push(html::from_plain(&text));
        self.text_paragraphs.push(text);
    }

    pub(crate) fn push_markdown(&mut self, text: &str) {
        if !text.trim().is_empty() {
            self.html_paragraphs.extend(to_html(text));
            self.text_paragraphs.push(to_plain(text, ""));
        }
    }

    pub(crate) fn push_button(&mut self, label: &str, url: &str) {
        self.push_html_button(label, url);
        self.text_paragraphs.push(format!("{label}:\n{url}"));
    }

    /// For a link that the text already has.
    pub(crate) fn push_html_button(&mut self, label: &str, url: &str) {
        self.html_paragraphs.push(self.brand.button_row(&[(label.to_owned(), url.to_owned())]));
    }

    /// The question for a rating, where the survey's own message does not ask it.
    pub(crate) fn push_rating_question(&mut self) {
        let question = self.brand.rating_question.clone();
        let rule = "padding-top:20px;border-top:1px solid #d1d5db";
        self.html_paragraphs.push(format!(r#"<div style="{rule}">{}</div>"#, html::from_markdown(&question)));
        self.text_paragraphs.push(to_plain(&question, ""));
    }

    /// A link for each score, or else how to rate in a reply.
    pub(crate) fn push_score_links(&mut self, url: Option<&str>) {
        let brand = &self.brand;
        if let Some(url) = url {
            // Otherwise the page is headed with the service's title, which may be an internal one.
            let title: String = form_urlencoded::byte_serialize(brand.name.as_bytes()).collect();
            let url = url.replacen('#', &format!("&title={title}#"), 1);
            let links: Vec<_> = (1..=5).map(|it| (it.to_string(), format!("{url}&score={it}"))).collect();
            let lines: Vec<_> = links.iter().map(|(score, url)| format!("{score}: {url}")).collect();
            self.html_paragraphs.push(brand.button_row(&links));
            self.text_paragraphs.push(lines.join("\n"));
        } else {
            let hint = words::reply_with_number(&brand.language);
            self.push_plain(hint.to_owned());
        }
    }

    pub(crate) fn push_resume_link(&mut self, url: &str) {
        let label = self.brand.resume_label.clone();
        self.push_button(&label, url);
    }

    /// Precedes the quote, because mail programs fold only a quote that ends the email.
    pub(crate) fn push_reference(&mut self, conversation: &Session) {
        if let Some(line) = reference_line(conversation.data()) {
            self.html_paragraphs.push(format!(r#"<div style="{MUTED_STYLE}">{}</div>"#, html::escape(&line)));
            self.text_paragraphs.push(line);
        }
    }

    pub(crate) fn push_unsubscribe_link(&mut self, url: &str) {
        let label = &self.brand.unsubscribe_label;
        let link = format!(
            r#"<a href="{}" style="{MUTED_STYLE};text-decoration:underline">{}</a>"#,
            html::escape(url),
            html::escape(label)
        );
        self.html_paragraphs.push(link);
        self.text_paragraphs.push(format!("{label}:\n{url}"));
    }

    /// Quotes the first messages of a history that starts with the newest.
    pub(crate) fn push_quote(&mut self, history: &[QuotedMessage]) {
        for (heading, text) in history.iter().take(QUOTE_LIMITS.0).map(QuotedMessage::render) {
            self.html_paragraphs.push(format!(
                r#"<div style="{MUTED_STYLE}">{}<blockquote type="cite" dir="{}" style="{QUOTE_STYLE};{MUTED_STYLE}">{}</blockquote></div>"#,
                html::escape(&heading),
                direction(&html::escape(&text)),
                html::from_plain(&text),
            ));
            self.text_paragraphs.push(plain_quote(&heading, &text));
        }
    }

    /// The text and the HTML with its pictures.
    pub(crate) fn alternatives(&self) -> MultiPart {
        let (html, logo) = self.brand.document(&self.html_paragraphs);
        let text = MultiPart::alternative().singlepart(SinglePart::plain(self.text_paragraphs.join("\n\n")));
        if logo.is_none() && self.inline_pictures.is_empty() {
            return text.singlepart(SinglePart::html(html));
        }
        let page = MultiPart::related().singlepart(SinglePart::html(html));
        text.multipart(
            logo.into_iter().chain(self.inline_pictures.iter().cloned()).fold(page, MultiPart::singlepart),
        )
    }
}

impl QuotedMessage {
    /// The heading has no words, so it fits every language.
    fn render(&self) -> (String, String) {
        let at = Timestamp::from_millisecond(self.at.0.cast_signed()).unwrap_or_default();
        // The default nickname is English.
        let author = if self.author == "Customer" { "" } else { self.author.as_str() };
        let heading = format!("{author}, {}:", at.strftime("%Y-%m-%d %H:%M UTC"));
        let (own, quoted) =
            if self.in_forward { split_remark_and_quote(&self.text) } else { (self.text.as_str(), "") };
        let mut text =
            if self.by_customer { self.text.clone() } else { to_plain(own, "") + &forward_to_plain(quoted) };
        holdfast_mail::credentials::remove(&mut text);
        if text.len() > QUOTE_LIMITS.1 {
            text.truncate(text.floor_char_boundary(QUOTE_LIMITS.1));
            text.push('…');
        }
        (heading.trim_start_matches([',', ' ']).to_owned(), text.trim().to_owned())
    }
}

/// It has no words, so it fits every language.
pub(crate) fn reference_line(data: &BTreeMap<String, String>) -> Option<String> {
    data.get(reference::KEY).map(|reference| format!("#{reference}"))
}

fn plain_quote(heading: &str, text: &str) -> String {
    format!("{heading}\n> {}", text.replace('\n', "\n> "))
}

impl Brand {
    /// How mail programs write the heading as text.
    pub(crate) fn known_opening(&self) -> Vec<String> {
        vec![format!("[image: {}]", self.name), self.name.clone(), format!("[cid:{LOGO_ID}]")]
    }

    /// What may follow the signature, in its order. The scores are one text, so that a typed score is new.
    pub(crate) fn known_ending(&self, reference: Option<String>, history: &[QuotedMessage]) -> Vec<String> {
        let scores = |url: &str| (1..=5).map(|it| format!("{it}: {url}")).collect::<Vec<_>>().join("\n");
        let hint = words::reply_with_number(&self.language).to_owned();
        let mut known = vec![to_plain(&self.rating_question, ""), scores(URL_PLACEHOLDER), scores(""), hint];
        known.extend([self.resume_label.clone(), URL_PLACEHOLDER.to_owned()]);
        known.extend(reference);
        for (heading, text) in history.iter().take(QUOTE_LIMITS.0 * 2).map(QuotedMessage::render) {
            known.extend([plain_quote(&heading, &text), format!("{heading}\n{text}")]);
        }
        known.extend([self.unsubscribe_label.clone(), URL_PLACEHOLDER.to_owned()]);
        known
    }
}

/// The rating page's URL without a score; `None` if it has no public URL.
pub(crate) fn rating_url(
    shared: &Shared,
    center: &Center,
    secret: &[u8; 32],
    conversation: &Session,
    party: PartyId,
    address: Option<u64>,
) -> Option<String> {
    let base = center.public_url()?;
    let link = Link::Rating(conversation.id(), party, address.unwrap_or(0));
    let token = (shared.sign_link)(secret, link, shared.runtime.now().plus(RATING_LINK_TTL_MS));
    Some(format!("{base}/{}&rate={token}", page_path(conversation)))
}

/// The Markdown before the first `![name](file:N)`, its name and number, and the rest.
fn split_picture(text: &str) -> Option<(&str, &str, u8, &str)> {
    text.match_indices("](file:").find_map(|(at, marker)| {
        let (before, name) = text[..at].rsplit_once("![").filter(|(_, name)| !name.contains('\n'))?;
        let (number, rest) = text[at + marker.len()..].split_once(')')?;
        Some((before, name, number.parse().ok()?, rest))
    })
}

/// Markdown as text. A pasted picture becomes its name in brackets, after `prefix`.
pub(crate) fn to_plain(mut text: &str, prefix: &str) -> String {
    let mut plain = String::new();
    while let Some((before, name, _, rest)) = split_picture(text) {
        plain.extend([markdown::convert(before, Markup::Plain), format!("[{prefix}{name}]")]);
        text = rest;
    }
    plain + &markdown::convert(text, Markup::Plain)
}

/// Markdown as paragraphs of HTML. Each pasted picture is one of them.
pub(crate) fn to_html(mut text: &str) -> Vec<String> {
    let mut paragraphs = Vec::new();
    while let Some((before, name, number, rest)) = split_picture(text) {
        let name = html::escape(name);
        let picture =
            format!(r#"<img src="cid:file-{number}@holdfast" alt="{name}" style="max-width:100%">"#);
        paragraphs.extend(split_by_direction(&html::from_markdown(before.trim_end())));
        paragraphs.push(picture);
        text = rest.trim_start();
    }
    paragraphs.extend(split_by_direction(&html::from_markdown(text)));
    paragraphs.retain(|html| !html.is_empty());
    paragraphs
}

//! The HTML around and within an email. Styles are inline and buttons are table cells, because many mail
//! programs ignore anything else. Text and background keep the reader's colors.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use holdfast_channel_adapters::render::html::escape;
use holdfast_config::center::{Center, Service, ServiceText};
use lettre::message::header::ContentType;
use lettre::message::{Attachment, SinglePart};

use super::layout::{COLUMN_WIDTH_PX, direction};

const DEFAULT_ACCENT: [u8; 3] = [0x0b, 0x5f, 0x74];
pub(super) const LOGO_ID: &str = "logo@holdfast";
pub(super) const MUTED_STYLE: &str = "color:#6b7280;font-size:14px";

/// The look and the words of a service's emails, for one customer.
#[derive(Clone, Default)]
pub(crate) struct Brand {
    /// The company's name. It may be empty.
    pub name: String,
    pub(super) language: String,
    pub(super) rating_question: String,
    pub(super) resume_label: String,
    pub(super) unsubscribe_label: String,
    logo: Option<String>,
    accent: [u8; 3],
}

impl Brand {
    /// Without a `name`, the title of the service or its unit is used.
    pub(crate) fn new(center: &Center, service: &Service, language: &str, name: Option<String>) -> Self {
        let of_unit = || Some(center.units.get(&service.unit)?.title.clone());
        let label = |which| service.localized(which, language).trim_end_matches([':', '：', ' ', '\u{a0}']);
        // Only a decision can fill in placeholders.
        let question = Some(service.localized(ServiceText::Survey, language))
            .filter(|text| !text.trim().is_empty() && !ServiceText::is_rendered(text));
        let appearance = service.appearance.as_ref();
        Self {
            name: name.or_else(|| service.title.clone()).or_else(of_unit).unwrap_or_default(),
            language: language.to_owned(),
            rating_question: question
                .unwrap_or_else(|| ServiceText::Survey.built_in_text(language))
                .to_owned(),
            resume_label: label(ServiceText::ResumeLink).to_owned(),
            unsubscribe_label: label(ServiceText::ResumeUnsubscribe).to_owned(),
            logo: appearance.and_then(|it| it.logo.clone()),
            accent: appearance.and_then(|it| parse_color(it.accent.as_deref()?)).unwrap_or(DEFAULT_ACCENT),
        }
    }

    /// The document, and the logo if it must be attached. Gmail and Outlook show no `data:` URL.
    pub(super) fn document(&self, paragraphs: &[String]) -> (String, Option<SinglePart>) {
        let attached = self.logo.as_deref().and_then(attached_logo);
        let remote = self.logo.as_deref().filter(|url| url.starts_with("https://")).map(escape);
        let name = escape(&self.name);
        let heading = match attached.as_ref().map(|_| format!("cid:{LOGO_ID}")).or(remote) {
            Some(source) => format!(r#"<img src="{source}" alt="{name}" height="40" style="border:0">"#),
            None => name,
        };
        let paragraphs: Vec<String> = paragraphs
            .iter()
            .map(|html| {
                format!(
                    r#"<div dir="{}" style="margin:20px 0;text-align:start">{html}</div>"#,
                    direction(html)
                )
            })
            .collect();
        let html = format!(
            r#"<!DOCTYPE html>
<html><head><meta name="viewport" content="width=device-width,initial-scale=1"></head><body>
<div style="max-width:{COLUMN_WIDTH_PX}px;font-family:Arial,Helvetica,sans-serif;font-size:16px;line-height:1.5;word-wrap:break-word">
<div dir="auto" style="padding:8px 0 12px;border-bottom:3px solid {};font-size:20px;font-weight:bold">{heading}</div>
{}
</div></body></html>"#,
            self.accent_color(),
            paragraphs.join("\n"),
        );
        (html, attached)
    }

    /// A row of buttons, each with a label and a URL.
    pub(super) fn button_row(&self, buttons: &[(String, String)]) -> String {
        let [red, green, blue] = self.accent.map(|channel| (f32::from(channel) / 255.0).powf(2.2));
        // At this luminance, black and white have the same contrast.
        let text = if 0.2126 * red + 0.7152 * green + 0.0722 * blue > 0.18 { "#000000" } else { "#ffffff" };
        let accent = self.accent_color();
        let cell = |(label, url): &(String, String)| {
            format!(
                r#"<td bgcolor="{accent}" style="background-color:{accent};border-radius:6px"><a href="{}" style="display:block;border:solid {accent};border-width:10px 20px;border-radius:6px;color:{text};font-size:16px;font-weight:bold;text-decoration:none">{}</a></td>"#,
                escape(url),
                escape(label),
            )
        };
        let cells: Vec<String> = buttons.iter().map(cell).collect();
        let row = cells.join("\n<td width=\"8\">&nbsp;</td>\n");
        format!(r#"<table role="presentation" cellpadding="0" cellspacing="0"><tr>{row}</tr></table>"#)
    }

    fn accent_color(&self) -> String {
        let [red, green, blue] = self.accent;
        format!("#{red:02x}{green:02x}{blue:02x}")
    }
}

fn parse_color(color: &str) -> Option<[u8; 3]> {
    let digits = color.strip_prefix('#')?;
    let digits: String =
        if digits.len() == 3 { digits.chars().flat_map(|it| [it, it]).collect() } else { digits.to_owned() };
    let [_, red, green, blue] = u32::from_str_radix(&digits, 16).ok()?.to_be_bytes();
    Some([red, green, blue])
}

fn attached_logo(url: &str) -> Option<SinglePart> {
    let (mime, data) = url.strip_prefix("data:")?.split_once(";base64,")?;
    let content = STANDARD.decode(data).ok()?;
    Some(Attachment::new_inline(LOGO_ID.to_owned()).body(content, ContentType::parse(mime).ok()?))
}

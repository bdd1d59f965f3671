//! The readable pages of an export. Every value passes through `escape`, and the pages can load nothing. Pure.

use std::collections::BTreeMap;

use holdfast_api_types::enums::RoleJson;
use holdfast_api_types::time::Moment;
use holdfast_base::types::{PartyId, Role, Time};
use holdfast_domain::contact::{Contact, ExternalItem};
use holdfast_domain::session::content::RichPart;
use holdfast_domain::session::event::{Actor, Event, EventKind, Notice};
use quick_xml::escape::escape;

use super::conversation::Transcript;
use crate::policy::contacts::summary::ContactIdentifier;

const STYLE: &str = "body{font:1rem/1.5 system-ui,sans-serif;max-width:48rem;margin:2rem auto;padding:0 1rem}\
    p,dd{margin:0 0 .75rem;white-space:pre-wrap;overflow-wrap:anywhere}dt,h3{font-size:1rem;font-weight:600;margin:0}\
    time{font-weight:400}";

/// The start of a page. HTML needs no closing tags for it, so more can be appended.
pub(super) fn page_start(title: &str) -> String {
    let title = escape(title);
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\n\
         <meta name=\"viewport\" content=\"width=device-width\">\n<meta name=\"color-scheme\" content=\"light dark\">\n\
         <title>{title}</title>\n<style>{STYLE}</style>\n<h1>{title}</h1>\n"
    )
}

pub(super) fn heading(title: &str) -> String {
    format!("<h2>{}</h2>\n", escape(title))
}

pub(super) fn paragraph(text: &str) -> String {
    format!("<p dir=\"auto\">{}</p>\n", escape(text))
}

pub(super) fn link(path: &str, text: &str) -> String {
    format!("<p><a href=\"./{}\" dir=\"auto\">{}</a></p>\n", escape(path), escape(text))
}

pub(super) fn entry_heading(title: &str, at: Time) -> String {
    format!(
        "<h3><bdi>{}</bdi> <time datetime=\"{}\">{}</time></h3>\n",
        escape(title),
        Moment(at),
        format_time(at)
    )
}

pub(super) fn format_time(at: Time) -> String {
    format!("{:.19} UTC", Moment(at).to_string().replace('T', " "))
}

fn definition_list<'a>(rows: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    let row = |(key, value)| {
        format!("<dt dir=\"auto\">{}</dt><dd dir=\"auto\">{}</dd>\n", escape(key), escape(value))
    };
    format!("<dl>\n{}</dl>\n", rows.into_iter().map(row).collect::<String>())
}

fn pairs(map: &BTreeMap<String, String>) -> impl Iterator<Item = (&str, &str)> {
    map.iter().map(|(key, value)| (key.as_str(), value.as_str()))
}

pub(super) fn profile(contact: &Contact) -> String {
    let names = contact.names();
    let attributes = contact.attributes();
    let identifiers: Vec<_> = contact.identifiers().iter().map(ContactIdentifier::from).collect();
    let kinds: Vec<_> = identifiers.iter().map(|identifier| format!("{:?}", identifier.kind)).collect();
    let identifiers = kinds.iter().zip(&identifiers).map(|(kind, it)| (kind.as_str(), it.value.as_str()));
    let names = names.iter().map(|name| ("Name", name.as_str()));
    heading("Profile") + &definition_list(names.chain(identifiers).chain(pairs(&attributes)))
}

pub(super) fn item(item: &ExternalItem) -> String {
    let texts = [Some(&item.title), item.text.as_ref(), item.url.as_ref()];
    entry_heading(&item.kind, item.at)
        + &texts.into_iter().flatten().map(|text| paragraph(text)).collect::<String>()
}

/// The page up to the first event.
pub(super) fn transcript_start(transcript: &Transcript) -> String {
    let head = transcript.session.head();
    let kind = if transcript.is_internal { "Internal data of the conversation" } else { "Conversation" };
    let mut out = page_start(&format!("{kind} of {}", format_time(head.started_at)));
    let address = transcript.session.channel().map(|channel| ("Address", channel.address.as_str()));
    let identity = head.signed_subject.as_deref().map(|identity| ("Identity", identity));
    let known = [("Service", head.service.as_str())].into_iter().chain(address).chain(identity);
    out += &definition_list(known.chain(pairs(&head.contact_attributes)).chain(transcript.userdata()));
    out + &heading("Messages")
}

/// Empty for an event without text.
pub(super) fn event_html(transcript: &Transcript, event: &Event) -> String {
    let Some(content) = content(event, transcript) else { return String::new() };
    entry_heading(&author(&event.by, &transcript.parties), event.at) + &content
}

fn author(by: &Actor, parties: &BTreeMap<PartyId, (Role, String)>) -> String {
    let party = if let Actor::Party(party) = by { parties.get(party) } else { None };
    match party {
        Some((Role::Flow, _)) | None => "Contact center".to_owned(),
        Some((role, nick)) => format!("{nick} ({})", RoleJson::from(*role).as_str()),
    }
}

/// `None` for an event without text. The JSON has all events.
fn content(event: &Event, transcript: &Transcript) -> Option<String> {
    Some(match &event.kind {
        EventKind::Message { text, rich, .. } => match rich.as_deref() {
            Some(RichPart::Answer(answer)) if !answer.field_values.is_empty() => {
                paragraph(text)
                    + &definition_list(
                        answer.field_values.iter().map(|(key, value)| (key.as_str(), value.as_str())),
                    )
            }
            _ => paragraph(text),
        },
        EventKind::MessageEdited(edit) => paragraph(&format!("Edited an earlier message: {}", edit.text)),
        EventKind::Note { text, .. } => paragraph(&format!("Note: {text}")),
        EventKind::ConsultRequested(consult) => paragraph(&format!("Note: {}", consult.note.as_ref()?)),
        EventKind::Disposition { code } => paragraph(&format!("Disposition: {code}")),
        EventKind::Notice(Notice::Url(url)) => paragraph(url),
        EventKind::Notice(Notice::File { name, .. }) => match transcript.files.get(&event.seq) {
            Some(file) => link(&file.path, name),
            None => paragraph(&format!("File, no longer stored: {name}")),
        },
        _ => return None,
    })
}

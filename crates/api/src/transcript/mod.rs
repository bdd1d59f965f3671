//! Writes a session's transcript as JSON or as the XML of classic chat servers. The transcript is streamed
//! page by page, so that it is never in memory as a whole. The session's owner decides which events the
//! reader sees.

pub mod csv;
pub mod xml;

#[cfg(test)]
mod tests;

use std::sync::Arc;
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::{HeaderMap, header};
use axum::response::{IntoResponse, Response};
use futures_util::stream;
use holdfast_api_types::enums::SessionState;
use holdfast_api_types::errors::Problem;
use holdfast_api_types::event::EventJson;
use holdfast_base::limits::EVENTS_PER_PAGE;
use holdfast_base::types::{Seq, SessionId};
use holdfast_domain::session::amendments::Amendments;
use holdfast_domain::session::event::{Event, EventKind};
use holdfast_shard_api::{EventPage, RequestError};

use crate::http::download::StreamError;
use crate::http::unread::{self, Charge};
use crate::http::{Params, paging};
use crate::policy::stream::Reader;
use crate::policy::{ApiState, client_page};

/// The maximum number of retries per page once the response has begun, and the pause before each retry.
const PAGE_RETRIES_MAX: usize = 5;
const RETRY_DELAY: Duration = Duration::from_millis(500);

/// The format of a transcript.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// `{"session":…,"state":…,"events":[…]}`.
    Json,
    Xml,
}

/// The format that a request asks for, in the parameter `format` or the `Accept` header.
pub fn requested_format(headers: &HeaderMap, params: &Params) -> Result<Format, Problem> {
    let accept = headers.get(header::ACCEPT).and_then(|value| value.to_str().ok()).unwrap_or_default();
    let fallback = if accept.contains("/xml") { Format::Xml } else { Format::Json };
    Ok(params.choice("format", &[("json", Format::Json), ("xml", Format::Xml)])?.unwrap_or(fallback))
}

/// Responds with the whole transcript. The first page is fetched before the status is sent, so that a
/// rejection gets a proper error response. A later failure aborts the body, so clients can tell that the
/// transcript is incomplete.
pub async fn respond(state: Arc<ApiState>, reader: Reader, format: Format) -> Result<Response, Problem> {
    let first =
        client_page(&state, reader.principal.clone(), reader.session, Seq(0), EVENTS_PER_PAGE).await?;
    let first = paging::fit_to_budget(first);
    let first_charge = unread::charge(paging::page_bytes(&first));
    let edits = unread::charge(0);
    let content_type = match format {
        Format::Json => "application/json",
        Format::Xml => "application/xml; charset=utf-8",
    };
    let writer = Writer::new(format, reader.session, reader.is_staff, &first);
    let amendments = collect_amendments(&state, &reader, &first, &edits).await?;
    let pages = Pages {
        state,
        reader,
        writer,
        amendments,
        _amendments_charge: edits,
        next: Step::Page(first, first_charge),
    };
    Ok(([(header::CONTENT_TYPE, content_type)], Body::from_stream(stream::try_unfold(pages, next_chunk)))
        .into_response())
}

/// Finds the edited and retracted messages of a conversation on a channel, such as WhatsApp, by reading all
/// of its events in advance. Web chats are skipped, because their messages cannot be changed.
async fn collect_amendments(
    state: &ApiState,
    reader: &Reader,
    first: &EventPage,
    charge: &Charge,
) -> Result<Amendments, Problem> {
    let mut amendments = Amendments::default();
    let created = first.events.first().map(|event| &event.kind);
    if !matches!(created, Some(EventKind::Created(init)) if init.channel.is_some()) {
        return Ok(amendments);
    }
    first.events.iter().for_each(|event| amendments.collect(event));
    charge.add(amendments.text_bytes());
    let mut next = first.has_more.then_some(first.next);
    while let Some(from) = next {
        let page =
            state.sessions().page(reader.principal.clone(), reader.session, from, EVENTS_PER_PAGE).await?;
        charge.release(amendments.text_bytes());
        page.events.iter().for_each(|event| amendments.collect(event));
        charge.add(amendments.text_bytes());
        next = page.has_more.then_some(page.next);
    }
    Ok(amendments)
}

enum Step {
    Page(EventPage, Charge),
    Fetch(Seq),
    Done,
}

struct Pages {
    state: Arc<ApiState>,
    reader: Reader,
    writer: Writer,
    amendments: Amendments,
    _amendments_charge: Charge,
    next: Step,
}

/// Fetches a page after the response has begun. Temporary errors, such as a timeout under load, are retried,
/// because a failure at this point aborts the body.
async fn fetch_with_retries(state: &ApiState, reader: &Reader, from: Seq) -> Result<EventPage, RequestError> {
    let mut retries = 0;
    loop {
        match client_page(state, reader.principal.clone(), reader.session, from, EVENTS_PER_PAGE).await {
            Err(RequestError::Unknown | RequestError::Busy { .. }) if retries < PAGE_RETRIES_MAX => {
                retries += 1
            }
            result => return result,
        }
        state.runtime.sleep(RETRY_DELAY).await;
    }
}

async fn next_chunk(mut pages: Pages) -> Result<Option<(Bytes, Pages)>, StreamError> {
    let page = match std::mem::replace(&mut pages.next, Step::Done) {
        Step::Done => return Ok(None),
        Step::Page(page, _charge) => page,
        Step::Fetch(from) => {
            paging::fit_to_budget(fetch_with_retries(&pages.state, &pages.reader, from).await?)
        }
    };
    let mut out = Vec::with_capacity(paging::page_bytes(&page) + page.events.len() * 256 + 256);
    for event in page.events.iter().filter_map(|event| pages.amendments.apply(event)) {
        pages.writer.write_event(&mut out, &event);
    }
    if page.has_more {
        pages.next = Step::Fetch(page.next);
    } else {
        pages.writer.end(&mut out);
    }
    Ok(Some((Bytes::from(out), pages)))
}

/// Writes one transcript, event by event.
#[derive(Debug)]
pub struct Writer {
    format: FormatState,
    is_staff: bool,
    has_started: bool,
}

#[derive(Debug)]
enum FormatState {
    Json(SessionId, &'static str),
    Xml(xml::Xml),
}

impl Writer {
    /// A writer for this format. `first` is the transcript's first page.
    #[must_use]
    pub fn new(format: Format, session: SessionId, is_staff: bool, first: &EventPage) -> Self {
        let format = match format {
            Format::Json => FormatState::Json(session, SessionState::from(first.phase).as_str()),
            Format::Xml => {
                FormatState::Xml(xml::Xml::new(session, first.events.first().map(|event| event.at)))
            }
        };
        Self { format, is_staff, has_started: false }
    }

    /// Writes one event.
    pub fn write_event(&mut self, out: &mut Vec<u8>, event: &Event) {
        let first = self.start_once(out);
        match &mut self.format {
            FormatState::Json(..) => {
                if !first {
                    out.push(b',');
                }
                // Writing to a `Vec` cannot fail, and every event serializes.
                let _ = serde_json::to_writer(out, &EventJson::new(event, self.is_staff));
            }
            FormatState::Xml(xml) => xml.write_event(out, event, self.is_staff),
        }
    }

    /// Writes what follows the last event.
    pub fn end(&mut self, out: &mut Vec<u8>) {
        self.start_once(out);
        match &self.format {
            FormatState::Json(..) => out.extend_from_slice(b"]}"),
            FormatState::Xml(_) => out.extend_from_slice(b"</chatTranscript>\n"),
        }
    }

    /// On the first call, writes the start of the document and returns `true`. Later calls return `false`.
    fn start_once(&mut self, out: &mut Vec<u8>) -> bool {
        if std::mem::replace(&mut self.has_started, true) {
            return false;
        }
        match &self.format {
            FormatState::Json(session, state) => out.extend_from_slice(
                format!(r#"{{"session":"{session}","state":"{state}","events":["#).as_bytes(),
            ),
            FormatState::Xml(xml) => xml.begin(out),
        }
        true
    }
}

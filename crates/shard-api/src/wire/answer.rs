//! A node's answer to a request. Pages and summaries are encoded by hand, because they have bodies.

use bytes::Bytes;
use holdfast_base::codec::Decoded;
use holdfast_config::center::FilesSent;
use holdfast_domain::stored::{decode_event, decode_head, encode_event, encode_head};

use super::frame::{Chunks, append_chunk, get_event, put_event, start_message};
use super::{Fields, KIND_KEY, PeerError};
use crate::request::Response;
use crate::staffing::Staffing;
use crate::{EventPage, Summary};

/// The kinds that [`Response`] does not read.
const PAGE_KIND: u64 = 2;
const SUMMARY_KIND: u64 = 3;
const ERROR_KIND: u64 = 7;

/// A response, or the reason why there is none.
#[derive(Clone, Debug, PartialEq)]
pub struct PeerResponse(pub Result<Response, PeerError>);

impl PeerResponse {
    /// Encodes the message.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let out = match &self.0 {
            Ok(Response::Page(page)) => encode_page(page),
            Ok(Response::Summary(summary)) => encode_summary(summary),
            Ok(response) => start_message(|head| head.flatten(response)),
            Err(error) => start_message(|head| {
                head.u64(KIND_KEY, ERROR_KIND);
                head.put(13, error);
            }),
        };
        out.into()
    }

    /// Decodes a message.
    pub fn decode(bytes: &[u8]) -> Decoded<Self> {
        let (head, bodies) = Chunks::open(bytes)?;
        Ok(Self(match head.get(KIND_KEY)? {
            PAGE_KIND => Ok(Response::Page(decode_page(&head, bodies)?)),
            SUMMARY_KIND => Ok(Response::Summary(Box::new(decode_summary(&head, bodies)?))),
            ERROR_KIND => Err(head.get(13)?),
            _ => Ok(head.flatten()?),
        }))
    }
}

/// Each event is a body.
fn encode_page(page: &EventPage) -> Vec<u8> {
    let mut out = start_message(|head| {
        head.u64(KIND_KEY, PAGE_KIND);
        head.put(3, &page.next);
        head.put(4, &page.has_more);
        head.put(5, &page.phase);
        head.put(6, &page.events.len());
        head.put(16, &page.parties);
    });
    for event in &page.events {
        append_chunk(&mut out, |out| put_event(out, event.seq, &**event, encode_event));
    }
    out
}

fn decode_page(head: &Fields<'_>, mut bodies: Chunks<'_>) -> Decoded<EventPage> {
    let mut events = Vec::new();
    for _ in 0..head.get::<u64>(6)? {
        events.push(get_event(bodies.take()?, decode_event)?.into());
    }
    Ok(EventPage {
        events,
        next: head.get(3)?,
        has_more: head.get(4)?,
        phase: head.get(5)?,
        parties: head.get(16)?,
    })
}

/// The record's head is the only body.
fn encode_summary(summary: &Summary) -> Vec<u8> {
    let mut out = start_message(|head| {
        head.u64(KIND_KEY, SUMMARY_KIND);
        head.put(7, &summary.head.id);
        head.put(8, &summary.parties);
        head.put(9, &summary.seq);
        head.put(10, &summary.position);
        head.put(15, &summary.data);
        if summary.staffing != Staffing::default() {
            head.put(200, &summary.staffing);
        }
        if summary.files_sent.count > 0 {
            head.put(19, &summary.files_sent.count);
            head.put(20, &summary.files_sent.bytes);
        }
        head.put(24, &summary.awaits_answer);
        head.put(110, &summary.reply_outlook);
        head.put(111, &summary.recipient);
        head.put(112, &summary.address_hash);
        head.put(130, &summary.subject_hash);
    });
    append_chunk(&mut out, |out| out.extend(encode_head(&summary.head)));
    out
}

fn decode_summary(head: &Fields<'_>, mut bodies: Chunks<'_>) -> Decoded<Summary> {
    Ok(Summary {
        head: decode_head(head.get(7)?, bodies.take()?)?,
        parties: head.get(8)?,
        seq: head.get(9)?,
        staffing: head.get_or_default(200)?,
        position: head.get(10)?,
        wait_s: None,
        data: head.get(15)?,
        files_sent: FilesSent { count: head.get_or_default(19)?, bytes: head.get_or_default(20)? },
        awaits_answer: head.get(24)?,
        reply_outlook: head.get(110)?,
        recipient: head.get(111)?,
        address_hash: head.get(112)?,
        subject_hash: head.get(130)?,
    })
}

//! What comes back from another node as bytes: a [`Response`], or why there is none. Never decides what the caller does.

mod overview;
mod rows;

use bytes::Bytes;

use super::error::{PeerError, get_why, put_why};
use super::parts::bodies::put_event;
use super::parts::codes::phase_code;
use super::parts::content::put_party;
use super::parts::frame::{Chunks, chunk, message};
use super::parts::who::put_session;
use crate::shard::api::request::Response;
use crate::store::codec::encode_head;
use crate::store::codec::fields::{DecodeError, Writer};
use overview::{get_overview, put_overview};
use rows::{
    get_agent_summary, get_page, get_position, get_queue, get_summary, put_agent_summary, put_position,
    put_queue, put_voice,
};

pub use rows::{get_receipt, put_receipt};

const KIND: u64 = 1;
const RECEIPT: u64 = 2;
const NEXT: u64 = 3;
const MORE: u64 = 4;
const PHASE: u64 = 5;
const EVENTS: u64 = 6;
const SESSION: u64 = 7;
const PARTIES: u64 = 8;
const SEQ: u64 = 9;
const POSITION: u64 = 10;
const AGENT: u64 = 11;
const QUEUES: u64 = 12;
const WHY: u64 = 13;
const OVERVIEW: u64 = 14;
const DATA: u64 = 15;
const VOICES: u64 = 16;
const FILES: u64 = 19;
const FILE_BYTES: u64 = 20;
const ASKS: u64 = 24;

/// What another node answers: a response, or why there is none.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer(pub Result<Response, PeerError>);

impl Answer {
    /// The bytes that travel.
    #[must_use]
    pub fn encode(&self) -> Bytes {
        let mut out = message(|head| {
            head.u64(KIND, self.kind());
            self.put(head);
        });
        match &self.0 {
            Ok(Response::Page(page)) => {
                page.events.iter().for_each(|event| chunk(&mut out, |out| put_event(out, event)));
            }
            Ok(Response::Summary(summary)) => chunk(&mut out, |out| out.extend(encode_head(&summary.head))),
            _ => {}
        }
        out.into()
    }

    /// Reads what [`Self::encode`] wrote.
    ///
    /// # Errors
    /// Bytes of a later release, or damaged ones.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        let (head, mut bodies) = Chunks::open(bytes)?;
        Ok(Self(Ok(match head.u64(KIND)? {
            1 => Response::Receipt(get_receipt(&head.nested(RECEIPT)?)?),
            2 => Response::Page(get_page(&head, &mut bodies)?),
            3 => Response::Summary(Box::new(get_summary(&head, &mut bodies)?)),
            4 => Response::Agent(get_agent_summary(&head.nested(AGENT)?)?),
            5 => Response::Position(get_position(&head)?),
            6 => Response::Queues(head.rows(QUEUES)?.iter().map(get_queue).collect::<Result<_, _>>()?),
            7 => return Ok(Self(Err(get_why(&head.nested(WHY)?)?))),
            8 => Response::Yes,
            9 => Response::Overview(Box::new(get_overview(&head.nested(OVERVIEW)?)?)),
            value => return Err(DecodeError::Unknown { field: KIND, value }),
        })))
    }

    const fn kind(&self) -> u64 {
        match &self.0 {
            Ok(Response::Receipt(_)) => 1,
            Ok(Response::Page(_)) => 2,
            Ok(Response::Summary(_)) => 3,
            Ok(Response::Agent(_)) => 4,
            Ok(Response::Position(_)) => 5,
            Ok(Response::Queues(_)) => 6,
            Err(_) => 7,
            Ok(Response::Yes) => 8,
            Ok(Response::Overview(_)) => 9,
        }
    }

    fn put(&self, head: &mut Writer<'_>) {
        match &self.0 {
            Ok(Response::Receipt(receipt)) => head.nested(RECEIPT, |row| put_receipt(row, receipt)),
            Ok(Response::Page(page)) => {
                head.u64(NEXT, page.next.0);
                head.flag(MORE, page.more);
                head.u64(PHASE, phase_code(page.phase));
                head.u64(EVENTS, page.events.len() as u64);
                head.rows(VOICES, page.voices.iter(), put_voice);
            }
            Ok(Response::Summary(summary)) => {
                put_session(head, SESSION, summary.head.id);
                head.rows(PARTIES, summary.parties.iter(), put_party);
                head.u64(SEQ, summary.seq.0);
                put_position(head, summary.position);
                head.texts(DATA, &summary.data);
                if summary.files.count > 0 {
                    head.u64(FILES, summary.files.count.into());
                    head.u64(FILE_BYTES, summary.files.bytes);
                }
                head.flag(ASKS, summary.asks);
            }
            Ok(Response::Agent(summary)) => head.nested(AGENT, |row| put_agent_summary(row, summary)),
            Ok(Response::Position(position)) => put_position(head, *position),
            Ok(Response::Queues(queues)) => head.rows(QUEUES, queues.iter(), put_queue),
            Err(why) => head.nested(WHY, |row| put_why(row, why)),
            Ok(Response::Yes) => {}
            Ok(Response::Overview(overview)) => head.nested(OVERVIEW, |row| put_overview(row, overview)),
        }
    }
}

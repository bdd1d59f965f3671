//! Finished journals as they come from outside: decoded, checked and replayed before anything is stored.

use std::ops::Range;

use holdfast_base::codec::{DecodeError, Decoded};
use holdfast_base::limits;
use holdfast_base::types::file::FileId;
use holdfast_base::types::{AgentId, JournalId, Seq, SessionId, Time};
use holdfast_domain::agent::AgentDay;
use holdfast_domain::agent::event::AgentEventKind;
use holdfast_domain::session::event::{Event, EventKind, Notice};
use holdfast_domain::session::{Phase, Session};
use holdfast_domain::stored::{decode_agent_event, decode_event, encode_agent, encode_event, encode_session};

use crate::body::{JournalBody, StoredEvent};
use crate::entry::{ENTRY_BYTES_MAX, Entry, Kind};

/// From 1995 until 2200. Any other time is the result of an error.
pub(crate) const PLAUSIBLE_TIMES: Range<Time> = Time(788_918_400_000)..Time(7_258_118_400_000);
/// The longest journal, in milliseconds: five years. Statistics have rows for each quarter hour of it.
const JOURNAL_SPAN_MS_MAX: u64 = 5 * 366 * 86_400_000;
/// The most bytes of a journal's state, which is stored in one row.
const STATE_BYTES_MAX: usize = 1 << 20;
/// Events between two checks of the state's size, which also bound the time that a replay takes.
const EVENTS_PER_STATE_CHECK: u64 = 1_024;
/// The most bytes of a name that becomes part of a key.
pub(crate) const NAME_BYTES_MAX: usize = 256;
/// The most attributes of a conversation. Each gets a row in a list.
const ATTRIBUTES_MAX: usize = 256;

/// A finished conversation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedRecord {
    pub id: SessionId,
    /// Numbered from 1, with `Created` first and a `Stopped`. An empty unit stands for that of the service.
    pub events: Vec<Event>,
}

/// Why a journal cannot be imported.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidJournal {
    #[error("its data cannot be decoded: {0}")]
    Data(#[from] DecodeError),
    #[error("event {0} cannot be decoded: {1}")]
    Event(Seq, DecodeError),
    #[error("event {0} is out of order; events must be numbered from 1 without gaps")]
    OutOfOrder(Seq),
    #[error("it must begin with its creation, and have only one")]
    BadStart,
    #[error("it has not ended")]
    Unfinished,
    #[error("the time of event {0} must be in 1995 or later, and within five years of the first event")]
    ImplausibleTime(Seq),
    #[error("event {0} is larger than {limit} KiB", limit = limits::EVENT_BYTES >> 10)]
    EventTooLarge(Seq),
    #[error("it is larger than {} MiB", ENTRY_BYTES_MAX >> 20)]
    TooLarge,
    #[error("it has too many parties, attributes or userdata, or a name that is too long")]
    StateTooLarge,
    #[error("its data belongs to another kind of entry")]
    WrongKind,
}

impl ImportedRecord {
    pub(crate) fn decode(body: &JournalBody) -> Result<Self, InvalidJournal> {
        let JournalId::Session(id) = body.id else { return Err(InvalidJournal::WrongKind) };
        Ok(Self {
            id,
            events: decode_all(&body.events, body.first_seq(), decode_event).collect::<Result<_, _>>()?,
        })
    }

    /// The entry of a conversation from another system. The archive holds the bytes of `files`.
    pub(crate) fn to_entry(&self, files: Vec<String>) -> Result<Entry, InvalidJournal> {
        self.replay()?;
        let events = self.events.iter().map(encode).collect::<Result<_, _>>()?;
        let body = JournalBody {
            needs_identification: true,
            file_ids: files,
            ..JournalBody::new(JournalId::Session(self.id), events)
        };
        let entry = Entry::new(Kind::Conversation, self.id, &body);
        if entry.data.len() > ENTRY_BYTES_MAX { Err(InvalidJournal::TooLarge) } else { Ok(entry) }
    }

    /// The events that name an uploaded file, with its id and size.
    pub(crate) fn files(&self) -> impl Iterator<Item = (&Event, FileId, u64)> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Notice(Notice::File { file_id, bytes, .. }) => {
                Some((event, FileId::parse(file_id)?, *bytes))
            }
            _ => None,
        })
    }

    pub(crate) fn file_notice(&self, id: FileId) -> Option<&Notice> {
        let (event, ..) = self.files().find(|(_, named, _)| *named == id)?;
        if let EventKind::Notice(notice) = &event.kind { Some(notice) } else { None }
    }

    pub(crate) fn file_name(&self, id: FileId) -> Option<&String> {
        if let Notice::File { name, .. } = self.file_notice(id)? { Some(name) } else { None }
    }

    /// The final state, and its stored form.
    pub(crate) fn replay(&self) -> Result<(Session, Vec<u8>), InvalidJournal> {
        let mut replay = Replay::new(self.id);
        replay.apply(&self.events)?;
        replay.finish()
    }

    /// Continues an outline: the creation, the end, and the events that name a file or a new address. These are
    /// all that export and import need to know of a conversation as a whole.
    pub(crate) fn extend_outline(&mut self, events: Vec<Event>) {
        fn address(event: &Event) -> Option<&String> {
            event.kind.meta()?.reply_address.as_ref()
        }
        for event in events {
            let is_needed = match &event.kind {
                EventKind::Notice(Notice::File { file_id, .. }) => FileId::parse(file_id).is_some(),
                EventKind::Created(_)
                | EventKind::FileDeleted { .. }
                | EventKind::Closed { .. }
                | EventKind::Stopped { .. } => true,
                _ => address(&event)
                    .is_some_and(|new| self.events.iter().all(|kept| address(kept) != Some(new))),
            };
            self.events.extend(is_needed.then_some(event));
        }
    }
}

/// Checks a conversation's events while it applies them.
pub(crate) struct Replay {
    pub session: Session,
}

impl Replay {
    pub(crate) fn new(id: SessionId) -> Self {
        Self { session: Session::new(id) }
    }

    pub(crate) fn apply(&mut self, events: &[Event]) -> Result<(), InvalidJournal> {
        let session = &mut self.session;
        for event in events {
            if event.seq != session.seq().next() {
                return Err(InvalidJournal::OutOfOrder(event.seq));
            }
            if matches!(event.kind, EventKind::Created(_)) != (event.seq == Seq(1)) {
                return Err(InvalidJournal::BadStart);
            }
            session.apply(event);
            check_time(event.seq, event.at, session.created_at())?;
            if event.seq.0.is_multiple_of(EVENTS_PER_STATE_CHECK) {
                encode_bounded(|out| encode_session(session, out))?;
            }
        }
        let head = session.head();
        if head.contact_attributes.len() > ATTRIBUTES_MAX
            || head.agents.iter().any(|agent| agent.0.len() > NAME_BYTES_MAX)
        {
            return Err(InvalidJournal::StateTooLarge);
        }
        Ok(())
    }

    /// The final state, and its stored form.
    pub(crate) fn finish(self) -> Result<(Session, Vec<u8>), InvalidJournal> {
        let state = encode_bounded(|out| encode_session(&self.session, out))?;
        if self.session.phase() == Phase::Stopped {
            Ok((self.session, state))
        } else {
            Err(InvalidJournal::Unfinished)
        }
    }
}

/// The final state of a working day.
pub(crate) fn replay_day(
    agent: &AgentId,
    day_number: u32,
    events: &[StoredEvent],
) -> Result<AgentDay, InvalidJournal> {
    let mut day = AgentDay::new(agent.clone(), day_number);
    for event in decode_all(events, Seq(1), decode_agent_event) {
        let event = event?;
        let opens = matches!(event.kind, AgentEventKind::Opened { .. });
        day.apply(&event);
        if opens != (event.seq == Seq(1)) || day.agent() != agent || day_number == 0 {
            return Err(InvalidJournal::BadStart);
        }
        check_time(event.seq, event.at, day.as_checkpoint().opened_at)?;
        if event.seq.0.is_multiple_of(EVENTS_PER_STATE_CHECK) || event.seq.0 == events.len() as u64 {
            encode_bounded(|out| encode_agent(&day, out))?;
        }
    }
    if day.carried_reservations().is_some() { Ok(day) } else { Err(InvalidJournal::Unfinished) }
}

pub(crate) fn decode_all<E>(
    events: &[StoredEvent],
    first: Seq,
    decode: fn(Seq, &[u8]) -> Decoded<E>,
) -> impl Iterator<Item = Result<E, InvalidJournal>> {
    events.iter().zip((0..).map(move |at| Seq(first.0.saturating_add(at)))).map(move |(event, seq)| {
        if event.bytes.len() > limits::EVENT_BYTES {
            return Err(InvalidJournal::EventTooLarge(seq));
        }
        decode(seq, &event.bytes).map_err(|error| InvalidJournal::Event(seq, error))
    })
}

pub(crate) fn encode(event: &Event) -> Result<StoredEvent, InvalidJournal> {
    let mut bytes = Vec::new();
    encode_event(event, &mut bytes);
    if bytes.len() > limits::EVENT_BYTES {
        Err(InvalidJournal::EventTooLarge(event.seq))
    } else {
        Ok(bytes.into())
    }
}

fn check_time(seq: Seq, at: Time, first: Time) -> Result<(), InvalidJournal> {
    let is_valid = PLAUSIBLE_TIMES.contains(&at) && at.0.abs_diff(first.0) <= JOURNAL_SPAN_MS_MAX;
    if is_valid { Ok(()) } else { Err(InvalidJournal::ImplausibleTime(seq)) }
}

fn encode_bounded(encode: impl FnOnce(&mut Vec<u8>)) -> Result<Vec<u8>, InvalidJournal> {
    let mut state = Vec::new();
    encode(&mut state);
    if state.len() > STATE_BYTES_MAX { Err(InvalidJournal::StateTooLarge) } else { Ok(state) }
}

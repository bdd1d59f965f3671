//! The columns of each dataset. Their names are released: columns may be added, but never renamed.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use holdfast_base::types::{SessionId, Time};

use crate::aggregate::{Closure, ConversationSummary, Engagement};
use crate::reports::local::Zone;
use crate::reports::table::{Cell, Column, Kind};
use crate::reports::{Dimensions, Measure, Quarter, TimeBasis, Vector};

/// A table that can be exported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dataset {
    /// One row per journal, quarter hour and combination of dimension values.
    Intervals,
    /// One row per closed conversation.
    Conversations,
    /// One row per engagement of a closed conversation.
    Participants,
    /// One row per closed conversation, with the column names of Genesys Info Mart.
    ChatSessionFact,
}

/// One vector of an interval row.
#[derive(Clone, Copy)]
pub(super) struct IntervalEntry<'a> {
    pub zone: &'a Zone,
    pub quarter: Quarter,
    /// `None` for an agent's journal.
    pub session: Option<SessionId>,
    pub dimensions: &'a Dimensions,
    pub vector: &'a Vector,
}

/// A closed conversation; `totals` is in the quarter hour of its close.
pub(super) struct ClosedSession<'a> {
    pub totals: IntervalEntry<'a>,
    pub summary: &'a ConversationSummary,
    pub closure: Closure,
}

/// A column's name and type, and how its value is derived.
type ColumnSpec<F> = (&'static str, Kind, F);
type EntryField = ColumnSpec<fn(&IntervalEntry<'_>) -> Cell>;
type ClosedField = ColumnSpec<fn(&ClosedSession<'_>) -> Cell>;
type EngagementField = ColumnSpec<fn(&Engagement) -> Cell>;

const LOCAL_DATE: [EntryField; 2] = [
    ("local_date", Kind::Date, |entry| Cell::Date(entry.zone.date(entry.quarter))),
    ("zone", Kind::Text, |entry| entry.zone.name().into()),
];

const SESSION: [EntryField; 4] = [
    ("session", Kind::Text, |entry| entry.session.map(|id| id.to_string()).into()),
    ("unit", Kind::Text, |entry| entry.dimensions.unit.as_str().into()),
    ("service", Kind::Text, |entry| entry.dimensions.service.as_deref().into()),
    ("channel", Kind::Text, |entry| entry.dimensions.channel.as_deref().into()),
];

const ROUTING_COLUMNS: [EntryField; 3] = [
    ("queue", Kind::Text, |entry| entry.dimensions.queue.as_deref().into()),
    ("agent", Kind::Text, |entry| entry.dimensions.agent.as_deref().into()),
    ("bot", Kind::Text, |entry| entry.dimensions.bot.as_deref().into()),
];

const CONVERSATION: [ClosedField; 9] = [
    ("thread", Kind::Text, thread_cell),
    ("started_at", Kind::Instant, |closed| instant(closed.summary.started)),
    ("closed_at", Kind::Instant, |closed| instant(closed.closure.at)),
    ("close_reason", Kind::Text, |closed| closed.closure.reason_name().into()),
    ("outcome", Kind::Text, |closed| closed.closure.outcome.name().into()),
    ("disposition", Kind::Text, |closed| closed.summary.disposition.as_deref().into()),
    ("score", Kind::Text, |closed| closed.summary.score.as_deref().into()),
    ("tags", Kind::List, |closed| Cell::List(closed.totals.dimensions.tags.clone())),
    ("missed_deadlines", Kind::List, |closed| Cell::List(closed.totals.dimensions.missed_deadlines.clone())),
];

const ENGAGEMENT: [EngagementField; 13] = [
    ("kind", Kind::Text, |engagement| engagement.kind.name().into()),
    ("name", Kind::Text, |engagement| engagement.name.as_str().into()),
    ("queue", Kind::Text, |engagement| engagement.queue.as_deref().into()),
    ("started_at", Kind::Instant, |engagement| instant(engagement.started)),
    ("ended_at", Kind::Instant, |engagement| engagement.ended_at.map_or(Cell::Null, instant)),
    ("result", Kind::Text, |engagement| engagement.result.as_deref().into()),
    ("chat_ms", Kind::Integer, |engagement| engagement.chat_time.into()),
    ("wrap_up_ms", Kind::Integer, |engagement| engagement.wrap_up_time.into()),
    ("first_response_ms", Kind::Integer, |engagement| engagement.first_response_time.into()),
    ("responses", Kind::Integer, |engagement| engagement.responses.into()),
    ("response_ms", Kind::Integer, |engagement| engagement.response_time.into()),
    ("messages", Kind::Integer, |engagement| engagement.messages.into()),
    ("files", Kind::Integer, |engagement| engagement.files.into()),
];

const INFO_MART_IDS: [ClosedField; 2] = [
    ("MEDIA_SERVER_IXN_GUID", Kind::Text, |closed| closed.totals.session.map(|id| id.to_string()).into()),
    ("THREAD_ID", Kind::Text, thread_cell),
];

/// Info Mart counts whole seconds, also in its timestamps.
const INFO_MART_NUMBERS: [ClosedField; 18] = [
    ("START_TS", Kind::Integer, |closed| seconds(closed.summary.started.0)),
    ("END_TS", Kind::Integer, |closed| seconds(closed.closure.at.0)),
    ("SESSION_DURATION", Kind::Integer, |closed| seconds(closed.closure.at.since(closed.summary.started))),
    ("HANDLE_DURATION", Kind::Integer, |closed| seconds(closed.summary.facts.served_time)),
    ("AGENTS_COUNT", Kind::Integer, |closed| closed.summary.facts.agent_count.into()),
    ("UNTIL_FIRST_AGENT_DURATION", Kind::Integer, |closed| {
        closed.summary.facts.until_first_agent.map(seconds).into()
    }),
    ("UNTIL_FIRST_REPLY_DURATION", Kind::Integer, |closed| {
        closed.summary.facts.until_first_reply.map(seconds).into()
    }),
    ("AGENT_REPLY_COUNT", Kind::Integer, |closed| closed.total(Measure::Responses).into()),
    ("AGENT_REPLY_DURATION", Kind::Integer, |closed| seconds(closed.total(Measure::ResponseTime))),
    ("AGENT_WAIT_DURATION", Kind::Integer, |closed| seconds(closed.summary.facts.agent_wait_time)),
    ("CUSTOMER_REPLY_DURATION", Kind::Integer, |closed| seconds(closed.summary.facts.customer_reply_time)),
    ("CUSTOMER_WAIT_DURATION", Kind::Integer, |closed| seconds(closed.summary.facts.customer_wait_time)),
    ("PARKING_QUEUE_COUNT", Kind::Integer, |closed| closed.summary.facts.park_count.into()),
    ("PARKING_QUEUE_DURATION", Kind::Integer, |closed| seconds(closed.summary.facts.parked_time)),
    ("MSG_FROM_AGENTS_COUNT", Kind::Integer, |closed| closed.total(Measure::AgentMessages).into()),
    ("MSG_FROM_AGENTS_SIZE", Kind::Integer, |closed| closed.summary.facts.agent_characters.into()),
    ("MSG_FROM_CUSTOMERS_COUNT", Kind::Integer, |closed| closed.total(Measure::CustomerMessages).into()),
    ("MSG_FROM_CUSTOMERS_SIZE", Kind::Integer, |closed| closed.summary.facts.customer_characters.into()),
];

impl Dataset {
    /// Every dataset.
    pub const ALL: [Self; 4] =
        [Self::Intervals, Self::Conversations, Self::Participants, Self::ChatSessionFact];

    /// The name in the API and in the export location.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Intervals => "intervals",
            Self::Conversations => "conversations",
            Self::Participants => "participants",
            Self::ChatSessionFact => "chat_session_fact",
        }
    }

    /// The columns, in the order of the file.
    #[must_use]
    pub fn columns(self) -> Vec<Column> {
        let date = columns(&LOCAL_DATE);
        let session = columns(&SESSION);
        let handlers = columns(&ROUTING_COLUMNS);
        let measures = self.measures().iter().map(|&(measure, basis)| match basis {
            TimeBasis::Clock if measure.is_labeled() => Column::new(measure.name(), Kind::Text),
            TimeBasis::Clock => Column::new(measure.name(), Kind::Integer),
            TimeBasis::Business => Column::new(format!("business_{}", measure.name()), Kind::Integer),
        });
        let start = vec![Column::new("start", Kind::Instant)];
        match self {
            Self::Intervals => [start, date, session, handlers, measures.collect()].concat(),
            Self::Conversations => {
                [date, session, handlers, columns(&CONVERSATION), measures.collect()].concat()
            }
            Self::Participants => [date, session, columns(&ENGAGEMENT)].concat(),
            Self::ChatSessionFact => [columns(&INFO_MART_IDS), columns(&INFO_MART_NUMBERS), date].concat(),
        }
    }

    /// The rows of a closed conversation, of which `intervals` has none.
    pub(super) fn rows(self, closed: &ClosedSession<'_>) -> Vec<Vec<Cell>> {
        let totals = &closed.totals;
        let start = || totals.cells(&LOCAL_DATE).chain(totals.cells(&SESSION));
        match self {
            Self::Intervals => Vec::new(),
            Self::Conversations => {
                let described =
                    start().chain(totals.cells(&ROUTING_COLUMNS)).chain(closed.cells(&CONVERSATION));
                vec![described.chain(totals.measure_cells(self)).collect()]
            }
            Self::Participants => {
                let row = |engagement: &Engagement| -> Vec<Cell> {
                    start().chain(ENGAGEMENT.iter().map(|field| field.2(engagement))).collect()
                };
                closed.summary.engagements.iter().map(row).collect()
            }
            Self::ChatSessionFact => {
                let facts = closed.cells(&INFO_MART_IDS).chain(closed.cells(&INFO_MART_NUMBERS));
                vec![facts.chain(totals.cells(&LOCAL_DATE)).collect()]
            }
        }
    }

    /// Only agents' journals have agent time.
    fn measures(self) -> &'static [(Measure, TimeBasis)] {
        static ALL: LazyLock<Vec<(Measure, TimeBasis)>> = LazyLock::new(|| measure_columns().collect());
        static OF_CONVERSATIONS: LazyLock<Vec<(Measure, TimeBasis)>> = LazyLock::new(|| {
            let agent_time = Measure::BusyTime..=Measure::CapacityTime;
            measure_columns().filter(|(measure, _)| !agent_time.contains(measure)).collect()
        });
        if self == Self::Intervals { &ALL } else { &OF_CONVERSATIONS }
    }
}

/// Every measure in clock time, followed by business time if that can differ.
fn measure_columns() -> impl Iterator<Item = (Measure, TimeBasis)> {
    Measure::ALL.iter().flat_map(|&measure| {
        let business = measure.is_timed().then_some((measure, TimeBasis::Business));
        std::iter::once((measure, TimeBasis::Clock)).chain(business)
    })
}

impl IntervalEntry<'_> {
    /// The row of `intervals`.
    pub fn row(&self) -> Vec<Cell> {
        let start = std::iter::once(instant(Time(self.quarter.start_millis())));
        let described = start.chain(self.cells(&LOCAL_DATE)).chain(self.cells(&SESSION));
        described.chain(self.cells(&ROUTING_COLUMNS)).chain(self.measure_cells(Dataset::Intervals)).collect()
    }

    fn cells(&self, fields: &'static [EntryField]) -> impl Iterator<Item = Cell> {
        fields.iter().map(move |field| field.2(self))
    }

    /// A measure with labels is a JSON object, or null if it has no value.
    fn measure_cells(&self, dataset: Dataset) -> impl Iterator<Item = Cell> {
        dataset.measures().iter().map(move |&(measure, basis)| {
            if !measure.is_labeled() {
                return self.vector.get(measure, basis).into();
            }
            let parts: BTreeMap<_, _> = self.vector.labeled(measure).collect();
            (!parts.is_empty()).then(|| serde_json::json!(parts).to_string()).into()
        })
    }
}

impl ClosedSession<'_> {
    fn cells(&self, fields: &'static [ClosedField]) -> impl Iterator<Item = Cell> {
        fields.iter().map(move |field| field.2(self))
    }

    fn total(&self, measure: Measure) -> u64 {
        self.totals.vector.get(measure, TimeBasis::Clock)
    }
}

fn columns<F>(fields: &[ColumnSpec<F>]) -> Vec<Column> {
    fields.iter().map(|(name, kind, _)| Column::new(*name, *kind)).collect()
}

/// The first conversation of the thread, which may be this one.
fn thread_cell(closed: &ClosedSession<'_>) -> Cell {
    closed.summary.thread.or(closed.totals.session).map(|id| id.to_string()).into()
}

fn instant(time: Time) -> Cell {
    Cell::Instant(time.0.cast_signed())
}

fn seconds(millis: u64) -> Cell {
    (millis / 1_000).into()
}

//! Fills a store with sessions for `cargo xtask bench`. The rows match those that shard workers write. This
//! program writes the rows directly and in large batches, which is much faster than creating the sessions
//! through the API. Do not run this program on a store that is in use.
//!
//! `fill dormant DIR CENTER COUNT` writes dormant sessions, each with its journal, checkpoint, timer and
//! record head (the summary that the history lists). `fill long DIR CENTER COUNT EVENTS` writes sessions with
//! `EVENTS` events each. Both commands print a sample of the session ids.

use std::sync::Arc;

use anyhow::{Context as _, Result, ensure};
use holdfast::center::{Center, Source, parse};
use holdfast::limits::CHECKPOINT_EVENTS;
use holdfast::runtime::Real;
use holdfast::session::event::{Actor, Event, ReservationCommand, SessionInit};
use holdfast::session::input::{Act, ActRequest, FromAgent, Input};
use holdfast::session::{DecisionContext, Head, Presence, Session};
use holdfast::shard::api::place;
use holdfast::store::codec;
use holdfast::store::journal::checkpoint::Checkpoint;
use holdfast::store::journal::ids::{WINDOW, hash};
use holdfast::store::journal::lists::{self, ListClock};
use holdfast::store::journal::row::Stored;
use holdfast::store::journal::{Epoch, claim, record};
use holdfast::store::rows::embedded::{Embedded, Options, open};
use holdfast::store::rows::{Batch, Mutation, Rows};
use holdfast::types::{
    AgentId, Audience, JournalId, MessageId, PartyId, ReservationId, Seq, SessionId, Time,
};

/// The number of shards in a new store.
const SHARDS: u16 = holdfast::limits::SHARDS;
/// Mutations per batch.
const BATCH: usize = 3_000;
/// Batches in flight.
const BATCHES_IN_FLIGHT: usize = 4;
/// The number of session ids that are printed as a sample.
const PRINTED_IDS: u64 = 100;
/// The service of all sessions. The configuration must define this service with timeouts of several months.
const SERVICE: &str = "async";
/// The agent of all sessions.
const AGENT: &str = "load-1";
/// The age of dormant sessions in milliseconds. The statistics keep a row in memory for each conversation of
/// the current quarter hour. If the sessions were new, the benchmark would measure those rows instead of the
/// cost of dormant sessions.
const DORMANT_AGE: u64 = 3 * 3_600_000;

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).filter(|arg| arg != "--bench").collect();
    let words: Vec<&str> = args.iter().map(String::as_str).collect();
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
    match words[..] {
        ["dormant", dir, center, count] => {
            runtime.block_on(fill(dir, center, count.parse()?, 2, DORMANT_AGE))
        }
        ["long", dir, center, count, events] => {
            runtime.block_on(fill(dir, center, count.parse()?, events.parse()?, 0))
        }
        _ => {
            println!("fill dormant DIR CENTER COUNT | fill long DIR CENTER COUNT EVENTS");
            Ok(())
        }
    }
}

async fn fill(dir: &str, center: &str, count: u64, texts: u64, age: u64) -> Result<()> {
    let text = std::fs::read_to_string(center).with_context(|| format!("cannot read {center}"))?;
    let runtime = Real::start();
    let store = open(Options::new(dir))?;
    let shards = holdfast::shard::start(runtime.clone(), store.clone(), SHARDS).await?;
    let version = shards.router.apply_center(0, text.clone()).await?;
    let epoch = Epoch::new(shards.generation, 1);
    shards.stop(std::time::Duration::from_secs(30)).await;
    let sources = [Source { name: center, text: &text }];
    let center = parse(&sources).map_err(|found| anyhow::anyhow!("{center}: {} problems", found.len()))?;
    let template = Template::new(&Center { version, ..center }, Time(runtime.now().0 - age), texts)?;
    let mut filler = Filler { template, epoch, stamps: (0..SHARDS).map(|_| ListClock::new(epoch)).collect() };
    let mut out =
        BatchWriter { store: store.clone(), batch: Vec::new(), in_flight: std::collections::VecDeque::new() };
    for number in 0..count {
        let id = session_id(filler.template.now, number);
        filler.session(id, &mut out).await?;
        if count <= PRINTED_IDS || number % (count / PRINTED_IDS) == 0 {
            println!("{id}");
        }
    }
    out.finish().await?;
    tokio::task::block_in_place(|| store.close());
    Ok(())
}

/// A UUIDv7 like those that nodes generate: a timestamp, then pseudo-random bits.
fn session_id(now: Time, number: u64) -> SessionId {
    let at = (now.0 + number / 40) & 0xffff_ffff_ffff;
    let random = number.wrapping_mul(0x9e37_79b9_7f4a_7c15) | (1 << 63);
    let upper = (at << 16) | 0x7000 | (number % 40);
    let both = (u128::from(upper) << 64) | u128::from(random & !(1 << 62));
    SessionId(both.to_be_bytes())
}

/// The events that every session gets.
struct Template {
    now: Time,
    events: Vec<Event>,
    /// The events, encoded as journal rows.
    rows: Vec<Stored>,
    /// Hashes of the last message ids.
    ids: Vec<u64>,
    /// The number of events that the checkpoint covers. A long session has more events after the checkpoint.
    /// A short session's checkpoint covers all events, like that of a real dormant session.
    saved: usize,
    wake: Time,
}

impl Template {
    /// Builds the events of a conversation in which a customer writes, an agent accepts, and the two exchange
    /// messages. The session is then idle for months.
    fn new(center: &Center, now: Time, texts: u64) -> Result<Self> {
        let service = center.services.get(SERVICE).context("the configuration has no service `async`")?;
        let queue = center.queues.get(&service.queue).context("the service has no queue")?;
        let masks = holdfast::masking::Masks::default();
        let rules = DecisionContext {
            service,
            queue,
            open: true,
            closed_at: holdfast::types::Time(0),
            restored_at: None,
            staffed: true,
            waiting: 0,
            center,
            queues: &(),
            masks: &masks,
        };
        let mut builder =
            TemplateBuilder { session: Session::new(SessionId([0; 16])), rules, now, events: Vec::new() };
        let reservation = ReservationId(1);
        let agent = AgentId(AGENT.into());
        let customer = Actor::Party(PartyId(1));
        let birth = SessionInit {
            service: SERVICE.into(),
            unit: service.unit.clone(),
            config: center.version,
            contact: [("phone".to_owned(), "+49 30 1234567".to_owned())].into(),
            identity: None,
            creator: customer.clone(),
            data: [("customer.order".to_owned(), "4711".to_owned())].into(),
            reopened: None,
            channel: None,
            has_excerpt: false,
        };
        let text = Some("Hello, I have a question about my order.".to_owned());
        let create = Act::Create { birth: Box::new(birth), customer: Some("Customer".into()), text };
        builder.request(&customer, "create", create)?;
        let deadline = now.plus(30_000);
        let reserved = FromAgent::Reserved {
            reservation,
            agent: agent.clone(),
            queue: service.queue.clone(),
            deadline,
            terms: Default::default(),
        };
        builder.input(&Input::Agent(reserved))?;
        builder.request(&Actor::Staff(agent.clone()), "accept", Act::Accept { reservation })?;
        builder.input(&Input::Agent(FromAgent::Done { reservation, errand: ReservationCommand::Engage }))?;
        for number in 0..texts.saturating_sub(builder.events.len() as u64).max(2) {
            let by = if number % 2 == 0 { Actor::Staff(agent.clone()) } else { customer.clone() };
            let text = format!("{number}: of course, let me look that up for you; it takes a moment.");
            builder.now = builder.now.plus(1_000);
            builder.request(&by, &format!("m{number}"), Act::say(text, Audience::All))?;
        }
        builder.finish()
    }
}

/// Generates the template's events by running a real session.
struct TemplateBuilder<'a> {
    session: Session,
    rules: DecisionContext<'a>,
    now: Time,
    events: Vec<Event>,
}

impl TemplateBuilder<'_> {
    fn request(&mut self, by: &Actor, id: &str, act: Act) -> Result<()> {
        self.input(&Input::Request(ActRequest { by: by.clone(), id: MessageId(id.into()), after: None, act }))
    }

    fn input(&mut self, input: &Input) -> Result<()> {
        let mut presence = Presence::opened(self.now);
        let decision = self
            .session
            .decide(&mut presence, input, &self.rules, self.now)
            .map_err(|e| anyhow::anyhow!("{e:?}"))?;
        for draft in decision.drafts {
            let event = draft.at(self.session.seq().next(), self.now);
            self.session.apply(&event);
            self.events.push(event);
        }
        Ok(())
    }

    fn finish(self) -> Result<Template> {
        ensure!(
            self.session.effects().is_empty(),
            "expected the session to have no pending effects, found {:?}",
            self.session.effects()
        );
        let presence = Presence::opened(self.now);
        let wake =
            self.session.next_wake(&presence, &self.rules).context("the session has no next deadline")?;
        ensure!(wake > self.now.plus(86_400_000), "the session's next deadline must be more than a day away");
        let row = |event: &Event| {
            let mut body = Vec::new();
            codec::encode_event(event, &mut body);
            Stored::new(Seq(event.seq.0 - 1), 0, &body)
        };
        let id = |event: &Event| event.id.as_ref().map_or(0, |id| hash(&sender(&event.by), &id.0));
        let every = usize::try_from(CHECKPOINT_EVENTS)?;
        let saved =
            if self.events.len() < every { self.events.len() } else { self.events.len() / every * every };
        let ids = self.events[saved.saturating_sub(WINDOW)..saved].iter().map(id).collect();
        let rows = self.events.iter().map(row).collect();
        Ok(Template { now: self.now, rows, ids, saved, wake, events: self.events })
    }
}

/// The sender's name. To detect duplicates, the shard worker hashes this name together with the message id.
fn sender(by: &Actor) -> String {
    match by {
        Actor::Party(PartyId(1)) => "p1".into(),
        Actor::System => "y".into(),
        _ => format!("s{AGENT}"),
    }
}

struct Filler {
    template: Template,
    epoch: Epoch,
    stamps: Vec<ListClock>,
}

impl Filler {
    async fn session(&mut self, id: SessionId, out: &mut BatchWriter) -> Result<()> {
        let journal = JournalId::Session(id);
        let mut session = Session::new(id);
        self.template.events[..self.template.saved].iter().for_each(|event| session.apply(event));
        out.put(claim::birth(&journal, self.epoch)).await?;
        for (event, row) in self.template.events.iter().zip(&self.template.rows) {
            out.put(claim::put_event(&journal, self.epoch, event.seq, row)).await?;
        }
        let mut state = Vec::new();
        codec::encode_session(&session, &mut state);
        let seq = session.seq();
        let ids = self.template.ids.clone();
        let point = Checkpoint { seq, writer: self.epoch, chain: vec![(self.epoch, seq)], ids, state };
        out.put(point.put(&journal)).await?;
        let shard = place::shard_of_session(id, SHARDS);
        let stamp = self.stamps[usize::from(shard)].draw();
        out.put(lists::wake_at(shard, self.template.wake, &journal, stamp)).await?;
        self.head(&journal, &session.head(), out).await
    }

    async fn head(&self, journal: &JournalId, head: &Head, out: &mut BatchWriter) -> Result<()> {
        let stamp = lists::stamp(self.epoch, u32::try_from(head.seq.0).unwrap_or(lists::K_MAX));
        out.put(record::put_head(journal, codec::encode_head(head), stamp)).await?;
        let started = jiff::Timestamp::from_millisecond(i64::try_from(head.started.0)?)?;
        let month = started.strftime("%Y-%m").to_string();
        for name in ["all".to_owned(), format!("service:{SERVICE}"), format!("agent:{AGENT}")] {
            out.put(record::index(&name, &month, head.started, journal, 1)).await?;
        }
        Ok(())
    }
}

type Written = holdfast::store::rows::Pending<std::result::Result<(), holdfast::store::rows::WriteError>>;

/// Writes mutations to the store, with a few large batches in flight.
struct BatchWriter {
    store: Arc<Embedded>,
    batch: Vec<Mutation>,
    in_flight: std::collections::VecDeque<Written>,
}

impl BatchWriter {
    async fn put(&mut self, mutation: Mutation) -> Result<()> {
        self.batch.push(mutation);
        if self.batch.len() >= BATCH { self.send().await } else { Ok(()) }
    }

    async fn send(&mut self) -> Result<()> {
        let mutations = std::mem::take(&mut self.batch);
        self.in_flight.push_back(self.store.write(Batch { mutations }));
        while self.in_flight.len() > BATCHES_IN_FLIGHT {
            self.in_flight.pop_front().context("no batch is in flight")?.await?;
        }
        Ok(())
    }

    async fn finish(&mut self) -> Result<()> {
        self.send().await?;
        for written in self.in_flight.drain(..) {
            written.await?;
        }
        Ok(())
    }
}

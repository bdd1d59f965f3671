//! Reads that travel together. When an owner dies, the next one opens thousands of journals, each by three small reads of the
//! same shape, and reads the marks of a hundred lists; a busy server spends more on being asked than on a partition. So few such requests are under way at once, and
//! what comes meanwhile waits and is then asked for in one request. Never makes a read that finds few others wait, and never
//! answers with a part of what was asked for: what is too long, or failed in company, is read alone.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

use bytes::Bytes;

use super::{Collector, fault};
use crate::cassandra::stats::Kind;
use crate::cassandra::{Link, Shared};
use crate::limits;
use crate::runtime::oneshot;
use crate::store::rows::{Page, Row, Slice, Table};

/// What reads have in common that travel together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in super::super) struct Shape {
    table: Table,
    from: Bytes,
    to: Option<Bytes>,
}

impl Shape {
    /// That of a read which an opening journal makes: a whole partition, or the beginning of a record; and of a list's mark.
    pub(in super::super) fn of(slice: &Slice) -> Option<Self> {
        let is_common = match slice.table {
            Table::Heads | Table::Journal => slice.from.is_empty() && slice.to.is_none(),
            Table::Records => slice.limit == 1,
            Table::ActiveSessions | Table::Wakeups => slice.limit == 1 && slice.to.is_some(),
            Table::Cluster
            | Table::Fences
            | Table::RecordHeads
            | Table::RecordIndex
            | Table::Config
            | Table::Contacts
            | Table::Workbins
            | Table::ChannelAddresses
            | Table::SmsParts
            | Table::Changes
            | Table::Statistics
            | Table::Privacy
            | Table::Audit => false,
        };
        let shape = || Self { table: slice.table, from: slice.from.clone(), to: slice.to.clone() };
        (is_common && !slice.reverse).then(shape)
    }
}

/// A read that waits, and where its rows go; nowhere when it is to be made alone.
#[derive(Debug)]
pub(in super::super) struct Asked {
    pub partition: Bytes,
    answer: oneshot::Sender<Vec<Row>>,
}

/// Reads that travel in one request.
#[derive(Debug)]
pub(in super::super) struct Company {
    pub shape: Shape,
    pub asked: Vec<Asked>,
}

/// What is under way, and what waits. Pure: no lock, no clock, no request.
#[derive(Debug, Default)]
pub(in super::super) struct Waiting {
    under_way: usize,
    by_shape: VecDeque<Company>,
}

impl Waiting {
    /// `None`: it may go alone, and [`Self::ended`] must be called when it has.
    pub(in super::super) fn offer(
        &mut self,
        shape: Shape,
        partition: Bytes,
    ) -> Option<oneshot::Receiver<Vec<Row>>> {
        if self.under_way < limits::CASSANDRA_OPENING_REQUESTS {
            self.under_way += 1;
            return None;
        }
        let (answer, answered) = oneshot::channel();
        let asked = Asked { partition, answer };
        let has_room = |company: &&mut Company| {
            let is_new = company.asked.iter().all(|other| other.partition != asked.partition);
            company.shape == shape && company.asked.len() < limits::CASSANDRA_COMPANY && is_new
        };
        match self.by_shape.iter_mut().find(has_room) {
            Some(company) => company.asked.push(asked),
            None => self.by_shape.push_back(Company { shape, asked: vec![asked] }),
        }
        Some(answered)
    }

    /// A request is at its end; what may go in its place.
    pub(in super::super) fn ended(&mut self) -> Option<Company> {
        let next = self.by_shape.pop_front();
        self.under_way -= usize::from(next.is_none());
        next
    }
}

/// How a read is made.
pub(super) enum Way {
    /// Alone; whoever waits goes when this is dropped.
    Alone(Option<Turn>),
    /// By somebody else.
    Beside(oneshot::Receiver<Vec<Row>>),
}

/// A request that others may wait for.
pub(super) struct Turn(Arc<Shared>);

impl Drop for Turn {
    fn drop(&mut self) {
        // Without a runtime the process is ending, and nobody is left who waits.
        if tokio::runtime::Handle::try_current().is_ok() {
            go_on(&self.0);
        }
    }
}

/// Finds out how a slice is to be read.
pub(super) fn way(shared: &Arc<Shared>, slice: &Slice) -> Way {
    let Some(shape) = Shape::of(slice) else { return Way::Alone(None) };
    match shared.together.lock().offer(shape, slice.partition.clone()) {
        None => Way::Alone(Some(Turn(shared.clone()))),
        Some(answer) => Way::Beside(answer),
    }
}

/// What came in company, within the slice's limits; `None` when it is to be read alone.
pub(super) async fn beside(slice: &Slice, answer: oneshot::Receiver<Vec<Row>>) -> Option<Page> {
    let rows = answer.await.ok()?;
    let mut collector = Collector::new(slice);
    rows.into_iter().for_each(|row| collector.take(row));
    Some(Page { rows: collector.rows, more: collector.full })
}

/// Asks for what waits first, in a task of its own.
fn go_on(shared: &Arc<Shared>) {
    let Some(company) = shared.together.lock().ended() else { return };
    let (runtime, shared) = (shared.runtime.clone(), shared.clone());
    runtime.spawn(Box::pin(async move {
        let turn = Turn(shared.clone());
        if let Some(link) = shared.link.load_full() {
            in_turn(turn, ask(&shared, &link, company)).await;
        }
    }));
}

/// Does something that others wait for, though not when it takes long: a server that stands still must not keep them, too.
pub(super) async fn in_turn<T>(turn: Turn, work: impl Future<Output = T>) -> T {
    let mut work = std::pin::pin!(work);
    tokio::select! {
        biased;
        done = &mut work => return done,
        () = turn.0.runtime.sleep(turn.0.stats.late_after()) => {}
    }
    drop(turn);
    work.await
}

async fn ask(shared: &Shared, link: &Link, Company { shape, asked }: Company) {
    let statement = &link.prepared.of(shape.table).company[usize::from(shape.to.is_some())];
    let partitions: Vec<&Bytes> = asked.iter().map(|asked| &asked.partition).collect();
    shared.stats.sent(Kind::Read);
    let began = shared.runtime.monotonic();
    let answer = match &shape.to {
        None => link.session.execute_unpaged(statement, (partitions, &shape.from)).await,
        Some(to) => link.session.execute_unpaged(statement, (partitions, &shape.from, to)).await,
    };
    shared.ended(Kind::Read, began, answer.as_ref().err().map(fault::of));
    let rows = answer.ok().and_then(|answer| answer.into_rows_result().ok());
    let Some(mut found) = rows.and_then(|rows| by_partition(rows.rows().ok()?)) else { return };
    shared.stats.read_together.fetch_add(asked.len() as u64 - 1, Relaxed);
    for Asked { partition, answer } in asked {
        let rows = found.remove(&partition).unwrap_or_default();
        if rows.len() <= limits::CASSANDRA_COMPANY_ROWS {
            // Whoever has gone away needs no answer.
            let _ = answer.send(rows);
        }
    }
}

/// `None` when a row cannot be read.
fn by_partition<E>(
    rows: impl Iterator<Item = Result<(Bytes, Bytes, Bytes), E>>,
) -> Option<HashMap<Bytes, Vec<Row>>> {
    let mut found = HashMap::<Bytes, Vec<Row>>::new();
    for row in rows {
        let (partition, clustering, value) = row.ok()?;
        found.entry(partition).or_default().push(Row { clustering, value });
    }
    Some(found)
}

//! Thousands of signed-in staff pages. One thread serves their sockets, and a pool makes their requests.
//! Of 20 pages, one is a supervisor's board, two are desks that show Team, and the others show Mine.

use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use std::net::SocketAddr;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::ensure;
use holdfast_testkit::api::{Api, field};
use holdfast_testkit::config::Config;
use holdfast_testkit::http::{Client, Timeouts};
use holdfast_testkit::wait::{Wait, now, pause};
use serde_json::Value;

use super::requests::{PageVersion, ReadTrigger};
use crate::bench::calls::in_parallel;
use crate::bench::idle::IdleSocket;

/// Staff per supervisor.
pub const TEAM_SIZE: usize = 20;
/// Short enough that a run on an overloaded node ends.
pub const TIMEOUTS: Timeouts = Timeouts::seconds(5, 10);
const PASSWORD: &str = "holdfast-demo";
/// Its hash, with the cheapest parameters.
const PASSWORD_HASH: &str = "$argon2id$v=19$m=8,t=1,p=1$pF1/ItL+OoA$yDqIFb9PzcqPlvZhtw7vpw";
const SOCKET_PATH: &str = "/v1/agents/me/ws?watches=0";
const HTTP_CONNECTIONS: usize = 64;
/// Each tick serves one slice of the sockets.
const TICK: Duration = Duration::from_millis(10);
const SLICES: usize = 25;
/// A page pings after a silent second, which ends at the fourth visit.
const PING_AFTER: Duration = Duration::from_millis(900);
const SETUP_WAIT: Wait = Wait::within(Duration::from_secs(120));

pub fn agent_name(number: usize) -> String {
    format!("desk-{number}")
}

pub const fn supervises(number: usize) -> bool {
    number % TEAM_SIZE == TEAM_SIZE - 1
}

/// The agents' tables. `queue` names the queue of each, by a number from 0.
pub fn configuration(count: usize, unit: &str, queue: impl Fn(usize) -> String) -> String {
    let mut config = Config::with_agents(unit, PASSWORD_HASH);
    for number in 0..count {
        let roles: &[&str] = if supervises(number) { &["agent", "supervisor"] } else { &["agent"] };
        let keys = format!("queues = ['{}']\ncapacity = 3", queue(number));
        config.account(&agent_name(number), &format!("Agent {number}"), roles, &keys);
    }
    config.text()
}

/// Totals since the desks were opened.
#[derive(Clone, Copy, Debug, Default)]
pub struct DeskTotals {
    pub online: usize,
    /// Lost sockets.
    pub reconnects: u64,
    /// From a lost socket until the page has reconnected and reloaded, or until now.
    pub longest_outage: Duration,
    /// Failed requests and rejected frames.
    pub failures: u64,
    pub received_bytes: u64,
}

#[derive(Clone, Copy)]
enum Task {
    Connect,
    Read(ReadTrigger),
}

/// A desk's number, and when its task was due.
type Job = (usize, Instant, Task);

#[derive(Default)]
struct Desk {
    socket: Option<IdleSocket>,
    /// Each failed connection moves on to the next node.
    node_index: usize,
    attempts: u32,
    pings_at: Option<Instant>,
    lost_at: Option<Instant>,
    longest_outage: Duration,
    tasks: Vec<(Instant, Task)>,
}

impl Desk {
    fn schedule(&mut self, delay: Duration, task: Task) {
        self.tasks.push((now() + delay, task));
    }

    /// An idle page delays its first attempt. In 0.4.0, board frames keep it from being idle.
    fn reconnect_later(&mut self, pages: &PageVersion) {
        self.node_index += 1;
        self.attempts += 1;
        let (shortest, idle) =
            if self.attempts == 1 && *pages != PageVersion::V0_4 { (520, 2_500) } else { (20, 0) };
        let longest = (100_u64 << self.attempts.min(6)).min(4_000) + idle;
        self.schedule(Duration::from_millis(shortest) + jitter(self.node_index, longest), Task::Connect);
    }
}

fn jitter(seed: usize, longest_ms: u64) -> Duration {
    Duration::from_millis(
        BuildHasherDefault::<DefaultHasher>::default().hash_one((seed, longest_ms)) % longest_ms,
    )
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

struct Shared {
    staff: Vec<SocketAddr>,
    pages: Vec<PageVersion>,
    tokens: Vec<String>,
    desks: Vec<Mutex<Desk>>,
    /// The desk and the reservation, by conversation.
    offers: Mutex<BTreeMap<String, (usize, String)>>,
    delays_ms: Mutex<Vec<f64>>,
    reconnects: AtomicU64,
    failures: AtomicU64,
    received_bytes: AtomicU64,
    is_stopped: AtomicBool,
}

/// The pages close when this is dropped.
pub struct Desks(Arc<Shared>);

impl Desks {
    /// Opens the pages, spread over these staff listeners, and lets them follow the board and poll.
    pub fn start(staff: &[SocketAddr], count: usize) -> anyhow::Result<Self> {
        Self::start_after(staff, count, |_| Ok(())).map(|(desks, ())| desks)
    }

    /// The same, and calls `prepare` while the pages are connected but cause no other load than pings.
    pub fn start_after<T>(
        staff: &[SocketAddr],
        count: usize,
        prepare: impl FnOnce(&Self) -> anyhow::Result<T>,
    ) -> anyhow::Result<(Self, T)> {
        ensure!(count > 0 && !staff.is_empty(), "there must be at least one desk and one node");
        let clients = || staff.iter().copied().map(Client::new).collect::<Vec<_>>();
        let sign_in = |clients: &Vec<Client>, number: usize| {
            let client = Api::retrying_busy(clients[number % staff.len()].clone(), "");
            client.sign_in(&agent_name(number), PASSWORD, Some("bench"), None)
        };
        let first = PageVersion::detect(&Client::new(staff[0]), &sign_in(&clients(), 0)?)?;
        // In an earlier release's cluster, concurrent sign-ins contend in Paxos until they time out.
        let in_turn = (matches!(first, PageVersion::V0_4) && staff.len() > 1).then(|| Mutex::new(()));
        let tokens = in_parallel(count, clients, |clients, number| {
            let _turn = in_turn.as_ref().map(lock);
            sign_in(clients, number)
        })?;
        let load = |clients: &Vec<Client>, number: usize| {
            PageVersion::detect(&clients[number % staff.len()], &tokens[number])
        };
        let pages = match first {
            PageVersion::V0_4 => vec![PageVersion::V0_4; count],
            PageVersion::Current(_) => in_parallel(count, clients, load)?,
        };
        let desk = |turn| {
            Mutex::new(Desk { node_index: turn, tasks: vec![(now(), Task::Connect)], ..Desk::default() })
        };
        let desks = Self(Arc::new(Shared {
            staff: staff.to_vec(),
            pages,
            tokens,
            desks: (0..count).map(desk).collect(),
            offers: Mutex::default(),
            delays_ms: Mutex::default(),
            reconnects: AtomicU64::new(0),
            failures: AtomicU64::new(0),
            received_bytes: AtomicU64::new(0),
            is_stopped: AtomicBool::new(false),
        }));
        desks.spawn();
        SETUP_WAIT.until("the desks' sockets", || Ok((desks.totals().online == count).then_some(())))?;
        let prepared = prepare(&desks)?;
        (0..count).try_for_each(|number| desks.begin_work(number))?;
        Ok((desks, prepared))
    }

    #[expect(clippy::disallowed_methods, reason = "the threads end when the desks are dropped")]
    fn spawn(&self) {
        let (sender, receiver) = channel::<Job>();
        let shared = self.0.clone();
        let receiver = Arc::new(Mutex::new(receiver));
        std::thread::spawn(move || shared.serve_sockets(&sender));
        for _ in 0..HTTP_CONNECTIONS {
            let shared = self.0.clone();
            let receiver = receiver.clone();
            std::thread::spawn(move || shared.run_jobs(&receiver));
        }
    }

    fn begin_work(&self, number: usize) -> anyhow::Result<()> {
        let mut desk = lock(&self.0.desks[number]);
        let poll = if supervises(number) { ReadTrigger::PollBacklog } else { ReadTrigger::PollOwnList };
        desk.schedule(jitter(number, 30_000), Task::Read(poll));
        if number % TEAM_SIZE < 2 {
            desk.schedule(jitter(number, 5_000), Task::Read(ReadTrigger::PollTeamList));
        }
        desk.socket
            .as_mut()
            .map_or(Ok(()), |socket| socket.send(self.0.pages[number].follow_frame(supervises(number))))
    }

    pub fn totals(&self) -> DeskTotals {
        let [reconnects, failures, bytes] =
            [&self.0.reconnects, &self.0.failures, &self.0.received_bytes].map(|it| it.load(Relaxed));
        let mut figures = DeskTotals { reconnects, failures, received_bytes: bytes, ..DeskTotals::default() };
        for desk in self.0.desks.iter().map(lock) {
            figures.online += usize::from(desk.socket.is_some() && desk.lost_at.is_none());
            let current = desk.lost_at.map(|at| at.elapsed()).unwrap_or_default();
            figures.longest_outage = figures.longest_outage.max(desk.longest_outage).max(current);
        }
        figures
    }

    pub(super) fn token(&self, number: usize) -> &str {
        self.0.tokens.get(number).map_or("", String::as_str)
    }

    /// The desk that was offered a conversation, and its reservation.
    pub(super) fn take_offer(&self, session: &str) -> Option<(usize, String)> {
        lock(&self.0.offers).remove(session)
    }

    /// The milliseconds from when each read was due until it ended, since the last call.
    pub(super) fn take_delays_ms(&self) -> Vec<f64> {
        std::mem::take(&mut *lock(&self.0.delays_ms))
    }

    pub(super) fn trigger(&self, number: usize, occasion: ReadTrigger) {
        let delays: &[u64] = if occasion == ReadTrigger::LoadChanged { &[200, 1_500] } else { &[0] };
        for delay in delays {
            lock(&self.0.desks[number]).schedule(Duration::from_millis(*delay), Task::Read(occasion));
        }
    }

    pub(super) fn record_failure(&self, error: &str) {
        self.0.record_failure(error);
    }

    /// The bytes that a desk receives on an occasion, including a new socket's frames up to the first board.
    pub(super) fn downloaded_bytes(&self, number: usize, occasion: ReadTrigger) -> anyhow::Result<usize> {
        let mut bytes = self.0.read(&Client::new(self.0.staff[0]), number, occasion)?;
        if matches!(occasion, ReadTrigger::PageLoad | ReadTrigger::Reconnect) {
            let mut socket = IdleSocket::open(self.0.staff[0], SOCKET_PATH, &self.0.tokens[number])?;
            socket.send(self.0.pages[number].follow_frame(false))?;
            Wait::within(TIMEOUTS.response).until("the board", || {
                let mut has_board = false;
                socket.receive(&mut [0; 4_096], |frame| {
                    bytes += frame.len();
                    has_board |= frame.starts_with(b"{\"board\"");
                })?;
                Ok(has_board.then_some(()))
            })?;
        }
        Ok(bytes)
    }
}

impl Drop for Desks {
    fn drop(&mut self) {
        self.0.is_stopped.store(true, Relaxed);
        self.0.desks.iter().for_each(|desk| lock(desk).socket = None);
    }
}

impl Shared {
    fn record_failure(&self, error: &str) {
        if self.failures.fetch_add(1, Relaxed) < 3 && !self.is_stopped.load(Relaxed) {
            eprintln!("    a desk: {error:.300}");
        }
    }

    fn serve_sockets(&self, jobs: &Sender<Job>) {
        let (mut buffer, mut due) = (vec![0_u8; 1 << 18], now());
        for slice in (0..SLICES).cycle().take_while(|_| !self.is_stopped.load(Relaxed)) {
            let at = now();
            for number in (slice..self.desks.len()).step_by(SLICES) {
                let mut desk = lock(&self.desks[number]);
                if self.serve_socket(number, &mut desk, &mut buffer, at).is_err() {
                    self.reconnects.fetch_add(1, Relaxed);
                    desk.socket = None;
                    desk.lost_at.get_or_insert(at);
                    desk.reconnect_later(&self.pages[number]);
                }
                desk.tasks.retain(|(due, task)| *due > at || jobs.send((number, at, *task)).is_err());
            }
            due += TICK;
            pause(due.saturating_duration_since(now()));
        }
    }

    fn serve_socket(
        &self,
        number: usize,
        desk: &mut Desk,
        buffer: &mut [u8],
        at: Instant,
    ) -> anyhow::Result<()> {
        let Desk { socket: Some(socket), pings_at, .. } = desk else { return Ok(()) };
        socket.receive(buffer, |frame| {
            self.received_bytes.fetch_add(frame.len() as u64, Relaxed);
            // A pong arrived right after its ping, and is only read now.
            if !frame.starts_with(b"{\"pong\"") {
                *pings_at = Some(at + PING_AFTER);
                self.on_frame(number, frame).unwrap_or_else(|error| self.record_failure(&error.to_string()));
            }
        })?;
        if pings_at.is_none_or(|due| due <= at) {
            *pings_at = Some(at + PING_AFTER);
            socket.send(r#"{"op":"ping"}"#)?;
        }
        Ok(())
    }

    fn on_frame(&self, number: usize, frame: &[u8]) -> anyhow::Result<()> {
        ensure!(!frame.starts_with(b"{\"refused\""), "{}", String::from_utf8_lossy(frame));
        if frame.starts_with(b"{\"offer\"") {
            let frame: Value = serde_json::from_slice(frame)?;
            let session = field(&frame["offer"], "session")?;
            let reservation = field(&frame["offer"], "reservation")?;
            lock(&self.offers).insert(session, (number, reservation));
        }
        Ok(())
    }

    fn run_jobs(&self, jobs: &Mutex<Receiver<Job>>) {
        let clients: Vec<_> =
            self.staff.iter().map(|address| Client::with_timeouts(*address, TIMEOUTS)).collect();
        let next = || lock(jobs).recv().ok().filter(|_| !self.is_stopped.load(Relaxed));
        while let Some((number, due, task)) = next() {
            let node = lock(&self.desks[number]).node_index % clients.len();
            match task {
                Task::Connect => self.connect(number, self.staff[node]),
                Task::Read(occasion) => self.run_read(&clients[node], number, due, occasion),
            }
        }
    }

    fn connect(&self, number: usize, address: SocketAddr) {
        let opened = IdleSocket::open(address, SOCKET_PATH, &self.tokens[number]);
        let mut desk = lock(&self.desks[number]);
        let Ok(mut socket) = opened else { return desk.reconnect_later(&self.pages[number]) };
        if desk.lost_at.is_some() {
            if socket.send(self.pages[number].follow_frame(supervises(number))).is_err() {
                return desk.reconnect_later(&self.pages[number]);
            }
            let delay =
                if self.pages[number] == PageVersion::V0_4 { Duration::ZERO } else { jitter(number, 5_000) };
            desk.schedule(delay, Task::Read(ReadTrigger::Reconnect));
        }
        desk.socket = Some(socket);
        desk.attempts = 0;
    }

    fn run_read(&self, client: &Client, number: usize, due: Instant, occasion: ReadTrigger) {
        let result =
            self.read(client, number, occasion).inspect_err(|error| self.record_failure(&error.to_string()));
        lock(&self.delays_ms).push(due.elapsed().as_secs_f64() * 1e3);
        let mut desk = lock(&self.desks[number]);
        desk.tasks.extend(occasion.interval().map(|interval| (due + interval, Task::Read(occasion))));
        if occasion != ReadTrigger::Reconnect || desk.socket.is_none() {
            return;
        }
        if result.is_err() {
            desk.schedule(jitter(number, 1_000), Task::Read(occasion));
        } else if let Some(lost_at) = desk.lost_at.take() {
            desk.longest_outage = desk.longest_outage.max(lost_at.elapsed());
        }
    }

    /// Returns the size of the responses.
    fn read(&self, client: &Client, number: usize, occasion: ReadTrigger) -> anyhow::Result<usize> {
        let mut bytes = 0;
        for path in self.pages[number].paths(occasion, &agent_name(number)) {
            let response = client.send("GET", &path, Some(self.tokens[number].as_str()), None)?;
            ensure!(response.status < 300, "GET {path}: {} {}", response.status, response.body);
            bytes += response.body.len();
        }
        self.received_bytes.fetch_add(bytes as u64, Relaxed);
        Ok(bytes)
    }
}

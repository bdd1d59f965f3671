//! The process's budget for output that clients have not read yet.
//!
//! Each connection has an [`Account`], and all output that is buffered for its client holds a [`Charge`]. The
//! budget never blocks or rejects a request, because stalled clients could then starve the others. Instead,
//! pages get smaller as the budget fills. When it is full, the clients that have gone longest without reading
//! are disconnected.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use parking_lot::Mutex;
use tokio_util::sync::CancellationToken;

use super::meter;

/// Unread bytes above which clients are disconnected.
const BUDGET_BYTES: usize = 96 << 20;
/// Unread bytes above which pages are small.
const PRESSURE_BYTES: usize = 16 << 20;
/// Accounts with at most this many bytes are exempt from the budget, so ordinary chats never lock the ledger.
const UNMETERED_BYTES: usize = 8 * 1024;

static LEDGER: Mutex<Ledger> = Mutex::new(Ledger { accounts: BTreeMap::new(), bytes: 0, next_ticket: 0 });

tokio::task_local! {
    static CURRENT: Account;
}

/// Marks a response whose body is shared by all clients, and therefore costs no memory.
#[derive(Clone, Copy, Debug)]
pub struct SharedBody;

/// Whether so much is unread that new pages should be small.
pub fn is_under_pressure() -> bool {
    LEDGER.lock().bytes > PRESSURE_BYTES
}

/// Counts bytes against the current task's account.
#[must_use]
pub fn charge(bytes: usize) -> Charge {
    Account::current().charge(bytes)
}

/// Records that the current task's client has taken some bytes.
pub fn record_progress() {
    // A task without an account has no position in the ledger.
    let _ = CURRENT.try_with(Account::record_progress);
}

struct Ledger {
    /// The metered accounts and their bytes, by ticket. The first one has waited longest for its client.
    accounts: BTreeMap<u64, (Account, usize)>,
    bytes: usize,
    next_ticket: u64,
}

impl Ledger {
    fn remove(&mut self, ticket: u64) -> Option<Account> {
        let (account, bytes) = self.accounts.remove(&ticket)?;
        self.bytes -= bytes;
        Some(account)
    }

    /// Without a ticket, the account gets a new one, which puts it last in the order.
    fn insert(&mut self, ticket: Option<u64>, account: Account, bytes: usize) -> u64 {
        self.next_ticket += 1;
        let ticket = ticket.unwrap_or(self.next_ticket);
        self.accounts.insert(ticket, (account, bytes));
        self.bytes += bytes;
        ticket
    }

    /// Removes an account if the budget is exceeded.
    fn next_victim(&mut self) -> Option<Account> {
        let oldest = *self.accounts.keys().next().filter(|_| self.bytes > BUDGET_BYTES)?;
        self.remove(oldest)
    }
}

/// The unread output of one client. After an eviction, its owner must drop that output at once.
#[derive(Clone, Default)]
pub struct Account(Arc<State>);

#[derive(Default)]
struct State {
    balance: Mutex<Balance>,
    evicted: CancellationToken,
    on_eviction: Option<Box<dyn Fn() + Send + Sync>>,
}

#[derive(Default)]
struct Balance {
    bytes: usize,
    /// Its key in the ledger. An evicted account keeps a ticket that the ledger no longer has.
    ticket: Option<u64>,
}

impl std::fmt::Debug for Account {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Account")
    }
}

impl Account {
    /// Creates an account whose owner has no task that could await [`Self::evicted`]. `on_eviction` is called
    /// instead, possibly during a charge to any other account.
    pub fn with_callback(on_eviction: impl Fn() + Send + Sync + 'static) -> Self {
        Self(Arc::new(State { on_eviction: Some(Box::new(on_eviction)), ..State::default() }))
    }

    /// The account of the connection that this task serves; a new one in any other task.
    #[must_use]
    pub fn current() -> Self {
        CURRENT.try_with(Self::clone).unwrap_or_default()
    }

    /// Makes this the current account while `serve` runs.
    pub fn scope<F: Future>(self, serve: F) -> impl Future<Output = F::Output> {
        CURRENT.scope(self, serve)
    }

    /// Counts bytes until the result is dropped.
    #[must_use]
    pub fn charge(&self, bytes: usize) -> Charge {
        let charge = Charge { account: self.clone(), bytes: AtomicUsize::new(0) };
        charge.add(bytes);
        charge
    }

    /// Wraps `data`, so that it counts as unread until its last byte is written.
    #[must_use]
    pub fn charge_until_written(&self, data: Bytes) -> Bytes {
        Bytes::from_owner(ChargedBytes { _charge: self.charge(data.len()), data })
    }

    /// Moves the account to the end of the eviction order.
    pub fn record_progress(&self) {
        self.update(|bytes| bytes, true);
    }

    /// Completes when the client must be disconnected.
    pub async fn evicted(&self) {
        self.0.evicted.cancelled().await;
    }

    /// Whether the client must be disconnected.
    #[must_use]
    pub fn is_evicted(&self) -> bool {
        self.0.evicted.is_cancelled()
    }

    fn update(&self, change: impl FnOnce(usize) -> usize, has_progressed: bool) {
        let mut balance = self.0.balance.lock();
        balance.bytes = change(balance.bytes);
        let is_metered = balance.bytes > UNMETERED_BYTES;
        if !is_metered && balance.ticket.is_none() {
            return;
        }
        let mut ledger = LEDGER.lock();
        if balance.ticket.is_some_and(|ticket| ledger.remove(ticket).is_none()) {
            return;
        }
        let kept = balance.ticket.filter(|_| !has_progressed);
        balance.ticket = is_metered.then(|| ledger.insert(kept, self.clone(), balance.bytes));
        let victims: Vec<_> = std::iter::from_fn(|| ledger.next_victim()).collect();
        // Release both locks first, because a callback drops charges, which takes the locks again.
        drop((ledger, balance));
        for Self(victim) in victims {
            meter::count_shed("unread");
            victim.evicted.cancel();
            victim.on_eviction.iter().for_each(|callback| callback());
        }
    }
}

/// Bytes that count against the budget until this is dropped.
#[derive(Debug)]
pub struct Charge {
    account: Account,
    bytes: AtomicUsize,
}

impl Charge {
    /// Counts more bytes.
    pub fn add(&self, bytes: usize) {
        self.bytes.fetch_add(bytes, Ordering::Relaxed);
        self.account.update(|total| total + bytes, false);
    }

    /// Stops counting bytes that were added before.
    pub fn release(&self, bytes: usize) {
        self.bytes.fetch_sub(bytes, Ordering::Relaxed);
        self.account.update(|total| total - bytes, false);
    }
}

impl Drop for Charge {
    fn drop(&mut self) {
        self.release(self.bytes.load(Ordering::Relaxed));
    }
}

struct ChargedBytes {
    data: Bytes,
    _charge: Charge,
}

impl AsRef<[u8]> for ChargedBytes {
    fn as_ref(&self) -> &[u8] {
        &self.data
    }
}

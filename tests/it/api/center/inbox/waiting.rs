//! What queued conversations cost while nothing happens. The clock is simulated.

use std::sync::Arc;
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::SeqCst;
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::Clock;
use holdfast_store::rows::BoxFuture;
use holdfast_store::rows::doubles::Memory;

use super::Api;
use crate::support::in_process::InProcess;

/// Monday, 2 February 2026, 16:59:02 UTC.
const START: Time = Time(1_770_051_542_000);

const SERVICE: &str = r#"
[service.inbox]
unit = "demo"
queue = "support"
timers = { absent_after = "1h", leave_after = "1d", longest_wait = "1d" }
"#;

const HOURS: &str = r#"
hours = "weekly"
at_closing = "close"
[hours.weekly]
zone = "UTC"
open = ["mon 09:00-17:00"]
"#;

/// Counts the timers that are set.
struct Counting {
    clock: Arc<Clock>,
    timers: AtomicUsize,
}

impl Runtime for Counting {
    fn now(&self) -> Time {
        self.clock.now()
    }

    fn monotonic(&self) -> u64 {
        self.clock.monotonic()
    }

    fn spawn(&self, task: BoxFuture<()>) {
        self.clock.spawn(task);
    }

    fn sleep(&self, wait: Duration) -> BoxFuture<()> {
        self.timers.fetch_add(1, SeqCst);
        self.clock.sleep(wait)
    }

    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send + 'static>) {
        self.clock.spawn_blocking(work);
    }

    fn terminate(&self, why: &str) {
        self.clock.terminate(why);
    }

    fn random(&self) -> u128 {
        self.clock.random()
    }
}

impl Counting {
    async fn timers_in_a_minute(&self) -> usize {
        self.timers.store(0, SeqCst);
        self.clock.sleep(Duration::from_secs(60)).await;
        self.timers.load(SeqCst)
    }
}

fn waiting(api: &Api) -> u32 {
    api.node.shards.router.queues()["support"].waiting
}

#[tokio::test(start_paused = true)]
async fn a_queued_chat_wakes_rarely_and_a_backlog_once_a_minute() {
    let runtime = Arc::new(Counting { clock: Clock::starting(START), timers: AtomicUsize::new(0) });
    let node = InProcess::start_on(runtime.clone(), Arc::new(Memory::default())).await;
    let api = Api::on(node, &format!("{SERVICE}async = true")).await;
    let mut before = runtime.timers_in_a_minute().await;
    // A wake-up sets the worker's timer and the matchmaker's.
    for (chats, timers_each) in [(100, 30), (40, 6)] {
        for _ in 0..chats {
            api.customer().await;
            runtime.clock.sleep(Duration::from_millis(7)).await;
        }
        runtime.clock.sleep(Duration::from_secs(45)).await;
        let timers = runtime.timers_in_a_minute().await;
        assert!(timers <= before + chats * timers_each, "{chats} more chats: {before} to {timers} timers");
        before = timers;
    }
    assert_eq!(waiting(&api), 140);
}

#[tokio::test(start_paused = true)]
async fn a_queued_chat_ends_at_closing_time() {
    let clock = Clock::starting(START);
    let node = InProcess::start_on(clock.clone(), Arc::new(Memory::default())).await;
    let api = Api::on(node, &format!("{SERVICE}{HOURS}")).await;
    api.customer().await;
    clock.until("the queued chat", async || waiting(&api) == 1).await;
    clock.until("an empty queue", async || waiting(&api) == 0).await;
    assert_eq!(clock.now().since(START) / 1_000, 58);
}

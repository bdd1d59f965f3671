//! What queued conversations cost while nothing happens. The clock is simulated.

use std::sync::Arc;
use std::time::Duration;

use holdfast_base::types::Time;
use holdfast_runtime::Runtime;
use holdfast_runtime::paused::PausedClock;
use holdfast_store::rows::doubles::MemoryRows;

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

async fn timers_in_a_minute(clock: &PausedClock) -> usize {
    let minute = clock.sleep(Duration::from_secs(60));
    let before = clock.timer_count();
    minute.await;
    clock.timer_count() - before
}

fn waiting_count(api: &Api) -> u32 {
    api.node.shards.router.queues()["support"].waiting
}

#[tokio::test(start_paused = true)]
async fn a_queued_chat_wakes_rarely_and_a_backlog_once_a_minute() {
    let clock = PausedClock::starting_at(START);
    let node = InProcess::start_on(clock.clone(), Arc::new(MemoryRows::default())).await;
    let api = Api::on(node, &format!("{SERVICE}async = true")).await;
    let mut before = timers_in_a_minute(&clock).await;
    // A wake-up sets the worker's timer and the matchmaker's.
    for (chats, timers_each) in [(100, 30), (40, 6)] {
        for _ in 0..chats {
            api.create_chat().await;
            clock.sleep(Duration::from_millis(7)).await;
        }
        clock.sleep(Duration::from_secs(45)).await;
        let timers = timers_in_a_minute(&clock).await;
        assert!(timers <= before + chats * timers_each, "{chats} more chats: {before} to {timers} timers");
        before = timers;
    }
    assert_eq!(waiting_count(&api), 140);
}

#[tokio::test(start_paused = true)]
async fn a_queued_chat_ends_at_closing_time() {
    let clock = PausedClock::starting_at(START);
    let node = InProcess::start_on(clock.clone(), Arc::new(MemoryRows::default())).await;
    let api = Api::on(node, &format!("{SERVICE}{HOURS}")).await;
    api.create_chat().await;
    clock.wait_until("the queued chat", async || waiting_count(&api) == 1).await;
    clock.wait_until("an empty queue", async || waiting_count(&api) == 0).await;
    assert_eq!(clock.now().since(START) / 1_000, 58);
}

//! `holdfast load`: customers and agents that chat through the public API, fail over between nodes, and
//! record everything that they observe for [`super::check`].
//!
//! Reading order: `options`, `plan` (scripts and pacing), `part` (one side of one conversation), `link`
//! (connections), `customer`, `agent`, `readback`.

mod agent;
mod args;
mod customer;
mod link;
mod options;
mod part;
mod plan;
mod progress;
mod readback;
mod run;
mod strew;

#[cfg(test)]
mod tests;

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::join_all;
use futures_util::stream::{self, StreamExt, TryStreamExt};
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::JoinSet;

pub use args::{LoadArgs, PaceName};
pub use options::{Content, Credential, Options, Pace, Transport};
pub use strew::CANARIES;

use super::check::{Report, check_file};
use super::clock::Clock;
use super::history::ActorLog;
use holdfast_base::limits::{LOAD_END_TIMEOUT, LOAD_POLL_INTERVAL};
use holdfast_base::types::synthetic::DRILL_NAME;
use run::{Counts, Run};

/// The limit on concurrent sign-ins. It is low because password hashing is expensive for the server.
const CONCURRENT_SIGN_INS: usize = 2;
/// Short enough that an aborted drill still gets its verdict.
const DISMISS_TIMEOUT: Duration = Duration::from_secs(5);
const INTERRUPTED_EXIT_CODE: i32 = 130;

/// Runs the load and checks its history.
///
/// # Errors
/// An agent cannot sign in, a session cannot be created, or the history cannot be written.
pub async fn run(options: Options) -> Result<Report> {
    start(options)?.report().await
}

/// A run in progress. Dropping it aborts the run.
pub struct RunHandle {
    run: Weak<Run>,
    task: JoinSet<Result<Report>>,
}

/// Starts a run in the background, on the current tokio runtime.
///
/// # Errors
/// The history cannot be written.
pub fn start(options: Options) -> Result<RunHandle> {
    let run = Arc::new(Run::new(options)?);
    let seen = Arc::downgrade(&run);
    let mut played = JoinSet::new();
    played.spawn(async move {
        let history = run.options.history_path.clone();
        let expect = run.options.thresholds;
        let played = run_with_helpers(&run).await;
        close_history(run).await?;
        played?;
        Ok(check_file(&history, expect)?)
    });
    Ok(RunHandle { run: seen, task: played })
}

impl RunHandle {
    /// The number of acknowledged messages, or `None` once the clients have finished.
    #[must_use]
    pub fn acked_messages(&self) -> Option<u64> {
        self.run.upgrade().map(|run| run.counts.acked.load(Ordering::Relaxed))
    }

    /// Tells each client to reconnect to its original node. This rebalances them after failovers.
    pub fn rebalance(&self) {
        self.run.upgrade().iter().for_each(|run| run.rebalance());
    }

    /// Stops sending new messages. Pending ones are still completed and checked.
    pub fn stop_sending(&self) {
        self.run.upgrade().iter().for_each(|run| run.stop_sending());
    }

    /// Waits for the end of the run, and returns its report.
    ///
    /// # Errors
    /// As for [`run()`].
    pub async fn report(mut self) -> Result<Report> {
        self.task.join_next().await.context("no conversations were run")?.context("the run panicked")?
    }
}

/// Closes the history once all clients have dropped the run.
async fn close_history(mut run: Arc<Run>) -> Result<()> {
    let deadline = run.now() + part::micros(LOAD_END_TIMEOUT);
    loop {
        run = match Arc::try_unwrap(run) {
            Ok(run) => return run.into_history().finish(),
            Err(run) => run,
        };
        ensure!(run.now() < deadline, "a client is still running");
        Clock::sleep(LOAD_POLL_INTERVAL).await;
    }
}

async fn run_with_helpers(run: &Arc<Run>) -> Result<()> {
    let mut helpers = JoinSet::new();
    if run.options.shows_progress {
        helpers.spawn(progress::show(Arc::clone(run)));
        helpers.spawn(handle_interrupts(Arc::clone(run)));
        helpers.spawn(rebalance_on_signal(Arc::clone(run)));
    }
    if !run.options.ops_urls.is_empty() {
        helpers.spawn(link::owners::record_owners(Arc::clone(run)));
    }
    let played = run_clients(run).await;
    helpers.shutdown().await;
    if run.options.shows_progress {
        println!("{}", progress::second_connections_line(&run.counts));
    }
    played
}

/// The first Ctrl-C stops new messages, and the second exits.
async fn handle_interrupts(run: Arc<Run>) {
    while tokio::signal::ctrl_c().await.is_ok() {
        if run.is_past_deadline() {
            std::process::exit(INTERRUPTED_EXIT_CODE);
        }
        eprintln!("stopping; checking the messages sent so far");
        run.stop_sending();
    }
}

/// Tells clients to reconnect to their original nodes on SIGUSR1.
async fn rebalance_on_signal(run: Arc<Run>) {
    let Ok(mut calls) = signal(SignalKind::user_defined1()) else { return };
    while calls.recv().await.is_some() {
        run.rebalance();
    }
}

/// Starts the agents, runs the customers, stops the agents and reads the transcripts.
async fn run_clients(run: &Arc<Run>) -> Result<()> {
    let sign_in = |index: usize| {
        let run = Arc::clone(run);
        async move { run.sign_in(&run.options.agents[index], index).await }
    };
    let tokens: Vec<String> = stream::iter(0..run.options.agents.len())
        .map(sign_in)
        .buffered(CONCURRENT_SIGN_INS)
        .try_collect()
        .await?;
    let mut agents = JoinSet::new();
    for (index, token) in tokens.into_iter().enumerate() {
        let desk = agent::AgentClient::new(run, index, token);
        agents.spawn(async move { Ok((index, desk.run().await?)) });
    }
    let played = run_customers(run).await;
    if played.is_ok() {
        await_wrap_ups(run).await;
    }
    run.stop_agents.cancel();
    let desks: Vec<Result<(usize, (ActorLog, String))>> = agents.join_all().await;
    played?;
    readback::read_customer_transcripts(run).await;
    let mut views = Vec::new();
    for desk in desks {
        let (index, (log, token)) = desk?;
        views.push(finish_agent(run, index, log, token));
    }
    join_all(views).await;
    Ok(())
}

async fn finish_agent(run: &Arc<Run>, index: usize, mut log: ActorLog, token: String) {
    readback::read_agent_transcripts(run, index, &mut log, &token).await;
    if run.options.service == DRILL_NAME {
        tokio::select! {
            () = dismiss_follow_ups(run, index, &token) => {}
            () = Clock::sleep(DISMISS_TIMEOUT) => eprintln!("some canary conversations may still need a follow-up"),
        }
    }
}

/// Canary agents never reply, so each of their conversations is listed for a follow-up.
async fn dismiss_follow_ups(run: &Run, index: usize, token: &str) {
    for opened in run.sessions_of(index) {
        let dismiss = |base: &str| {
            run.http.post(format!("{base}/v1/follow-ups/{}/dismiss", opened.id)).bearer_auth(token)
        };
        // A rejection means that it is not listed.
        let _ = run.retry_until_final(&run.options.staff_urls, index, dismiss).await;
    }
}

async fn run_customers(run: &Arc<Run>) -> Result<()> {
    let next = Arc::new(AtomicUsize::new(0));
    let count = run.options.concurrent_sessions.min(run.options.total_sessions);
    let mut seats = JoinSet::new();
    for seat in 0..count {
        let run = Arc::clone(run);
        let next = Arc::clone(&next);
        let delay = run.options.ramp_up.mul_f64(seat as f64 / count as f64);
        seats.spawn(async move { run_customer_slot(&run, &next, delay).await });
    }
    let mut played = Ok(());
    while let (Ok(()), Some(done)) = (&played, seats.join_next().await) {
        played = done.context("a customer task panicked").flatten();
    }
    seats.shutdown().await;
    played
}

async fn run_customer_slot(run: &Arc<Run>, next: &AtomicUsize, delay: Duration) -> Result<()> {
    if !delay.is_zero() {
        Clock::sleep(delay).await;
    }
    loop {
        let number = next.fetch_add(1, Ordering::Relaxed);
        if number >= run.sessions.len() || run.is_past_deadline() {
            run.pacer.wind_down();
            return Ok(());
        }
        Counts::increment(&run.counts.sessions_begun);
        customer::run_customer(run, number).await?;
    }
}

async fn await_wrap_ups(run: &Arc<Run>) {
    let deadline = run.now() + part::micros(LOAD_END_TIMEOUT);
    let played = |session: &run::SessionState| session.agent.load(Ordering::Relaxed) > 0;
    let done = || run.sessions.iter().filter(|t| played(t)).all(|t| t.is_wrapped_up.load(Ordering::Acquire));
    while !done() && run.now() < deadline {
        Clock::sleep(LOAD_POLL_INTERVAL).await;
    }
    let open = run.sessions.iter().filter(|t| played(t) && !t.is_wrapped_up.load(Ordering::Acquire)).count();
    if open > 0 {
        eprintln!("{open} conversations did not finish within {LOAD_END_TIMEOUT:?}");
    }
}

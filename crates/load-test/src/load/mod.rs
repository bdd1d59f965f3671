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
use holdfast_base::limits::{LOAD_END_WAIT, LOAD_GLANCE};
use holdfast_base::types::synthetic::DRILL;
use run::{Counts, Run};

/// The limit on concurrent sign-ins. It is low because password hashing is expensive for the server.
const SIGN_INS_AT_ONCE: usize = 2;
/// Short enough that an aborted drill still gets its verdict.
const DISMISS_WITHIN: Duration = Duration::from_secs(5);
/// Exit code of a run that was interrupted twice.
const INTERRUPTED: i32 = 130;

/// Runs the load and checks its history.
///
/// # Errors
/// An agent cannot sign in, a session cannot be created, or the history cannot be written.
pub async fn run(options: Options) -> Result<Report> {
    start(options)?.report().await
}

/// A run in progress. Dropping it aborts the run.
pub struct Playing {
    run: Weak<Run>,
    played: JoinSet<Result<Report>>,
}

/// Starts a run in the background, on the current tokio runtime.
///
/// # Errors
/// The history cannot be written.
pub fn start(options: Options) -> Result<Playing> {
    let run = Arc::new(Run::new(options)?);
    let seen = Arc::downgrade(&run);
    let mut played = JoinSet::new();
    played.spawn(async move {
        let history = run.options.history.clone();
        let expect = run.options.expect;
        let played = play(&run).await;
        finish(run).await?;
        played?;
        Ok(check_file(&history, expect)?)
    });
    Ok(Playing { run: seen, played })
}

impl Playing {
    /// The number of acknowledged messages, or `None` once the clients have finished.
    #[must_use]
    pub fn acknowledged(&self) -> Option<u64> {
        self.run.upgrade().map(|run| run.counts.acked.load(Ordering::Relaxed))
    }

    /// Tells each client to reconnect to its original node. This rebalances them after failovers.
    pub fn call_home(&self) {
        self.run.upgrade().iter().for_each(|run| run.call_home());
    }

    /// Stops sending new messages. Pending ones are still completed and checked.
    pub fn end(&self) {
        self.run.upgrade().iter().for_each(|run| run.end());
    }

    /// Waits for the end of the run, and returns its report.
    ///
    /// # Errors
    /// As for [`run()`].
    pub async fn report(mut self) -> Result<Report> {
        self.played.join_next().await.context("no conversations were run")?.context("the run panicked")?
    }
}

/// Closes the history once all clients have dropped the run.
async fn finish(mut run: Arc<Run>) -> Result<()> {
    let deadline = run.now() + part::micros(LOAD_END_WAIT);
    loop {
        run = match Arc::try_unwrap(run) {
            Ok(run) => return run.into_history().finish(),
            Err(run) => run,
        };
        ensure!(run.now() < deadline, "a client is still running");
        Clock::sleep(LOAD_GLANCE).await;
    }
}

async fn play(run: &Arc<Run>) -> Result<()> {
    let mut helpers = JoinSet::new();
    if run.options.progress {
        helpers.spawn(progress::show(Arc::clone(run)));
        helpers.spawn(interrupted(Arc::clone(run)));
        helpers.spawn(called_home(Arc::clone(run)));
    }
    if !run.options.ops_urls.is_empty() {
        helpers.spawn(link::owners::watch(Arc::clone(run)));
    }
    let played = stage(run).await;
    helpers.shutdown().await;
    if run.options.progress {
        println!("{}", progress::second_connections(&run.counts));
    }
    played
}

/// The first Ctrl-C stops new messages, and the second exits.
async fn interrupted(run: Arc<Run>) {
    while tokio::signal::ctrl_c().await.is_ok() {
        if run.is_late() {
            std::process::exit(INTERRUPTED);
        }
        eprintln!("stopping; checking the messages sent so far");
        run.end();
    }
}

/// Tells clients to reconnect to their original nodes on SIGUSR1.
async fn called_home(run: Arc<Run>) {
    let Ok(mut calls) = signal(SignalKind::user_defined1()) else { return };
    while calls.recv().await.is_some() {
        run.call_home();
    }
}

/// Starts the agents, runs the customers, stops the agents and reads the transcripts.
async fn stage(run: &Arc<Run>) -> Result<()> {
    let sign_in = |index: usize| {
        let run = Arc::clone(run);
        async move { run.sign_in(&run.options.agents[index], index).await }
    };
    let tokens: Vec<String> = stream::iter(0..run.options.agents.len())
        .map(sign_in)
        .buffered(SIGN_INS_AT_ONCE)
        .try_collect()
        .await?;
    let mut agents = JoinSet::new();
    for (index, token) in tokens.into_iter().enumerate() {
        let desk = agent::Desk::new(run, index, token);
        agents.spawn(async move { Ok((index, desk.work().await?)) });
    }
    let played = customers(run).await;
    if played.is_ok() {
        conclusions(run).await;
    }
    run.over.cancel();
    let desks: Vec<Result<(usize, (ActorLog, String))>> = agents.join_all().await;
    played?;
    readback::customers(run).await;
    let mut views = Vec::new();
    for desk in desks {
        let (index, (log, token)) = desk?;
        views.push(read_desk(run, index, log, token));
    }
    join_all(views).await;
    Ok(())
}

async fn read_desk(run: &Arc<Run>, index: usize, mut log: ActorLog, token: String) {
    readback::agent(run, index, &mut log, &token).await;
    if run.options.service == DRILL {
        tokio::select! {
            () = dismiss_follow_ups(run, index, &token) => {}
            () = Clock::sleep(DISMISS_WITHIN) => eprintln!("some canary conversations may still need a follow-up"),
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
        let _ = run.until_answered(&run.options.staff_urls, index, dismiss).await;
    }
}

/// Runs all conversations, with the configured number in parallel.
async fn customers(run: &Arc<Run>) -> Result<()> {
    let next = Arc::new(AtomicUsize::new(0));
    let count = run.options.sessions.min(run.options.conversations);
    let mut seats = JoinSet::new();
    for seat in 0..count {
        let run = Arc::clone(run);
        let next = Arc::clone(&next);
        let delay = run.options.ramp.mul_f64(seat as f64 / count as f64);
        seats.spawn(async move { seat_taken(&run, &next, delay).await });
    }
    let mut played = Ok(());
    while let (Ok(()), Some(done)) = (&played, seats.join_next().await) {
        played = done.context("a customer task panicked").flatten();
    }
    seats.shutdown().await;
    played
}

async fn seat_taken(run: &Arc<Run>, next: &AtomicUsize, delay: Duration) -> Result<()> {
    if !delay.is_zero() {
        Clock::sleep(delay).await;
    }
    loop {
        let number = next.fetch_add(1, Ordering::Relaxed);
        if number >= run.talks.len() || run.is_late() {
            run.pacer.seat_empty();
            return Ok(());
        }
        Counts::add(&run.counts.begun);
        customer::converse(run, number).await?;
    }
}

/// Waits, with a timeout, until the agents have wrapped up their conversations.
async fn conclusions(run: &Arc<Run>) {
    let deadline = run.now() + part::micros(LOAD_END_WAIT);
    let played = |talk: &run::Talk| talk.agent.load(Ordering::Relaxed) > 0;
    let done = || run.talks.iter().filter(|t| played(t)).all(|t| t.concluded.load(Ordering::Acquire));
    while !done() && run.now() < deadline {
        Clock::sleep(LOAD_GLANCE).await;
    }
    let open = run.talks.iter().filter(|t| played(t) && !t.concluded.load(Ordering::Acquire)).count();
    if open > 0 {
        eprintln!("{open} conversations did not finish within {LOAD_END_WAIT:?}");
    }
}

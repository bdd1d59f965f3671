//! The customers, and the program that replies to them. Every text is one unique word: `in:PHONE:N` from a
//! customer, and `out:PHONE:N` as its reply.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU32};
use std::thread::ScopedJoinHandle;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, items, text};
use holdfast_testkit::wait::{now, pause};
use serde_json::json;

use crate::providers::Simulator;

/// A conversation is closed after this many replies, so that messages race with the close.
const REPLIES_PER_SESSION: usize = 6;
/// Each simulated customer is replaced after this many messages, so that new threads also start during
/// faults.
const MESSAGES_PER_PHONE: u32 = 18;
const CLOSE_AFTER_SILENCE: Duration = Duration::from_secs(10);

#[derive(Default)]
pub struct SentTexts {
    /// The texts of each phone (`CHANNEL/NUMBER`) in order, and whether they were acknowledged.
    pub by_phone: BTreeMap<String, Vec<(String, bool)>>,
    pub replies: Vec<String>,
}

pub struct Traffic<'a> {
    simulator: &'a Simulator,
    staff: &'a Api,
    pub written_count: AtomicU32,
    pub reply_count: AtomicU32,
    last_phone: AtomicU32,
    stopped: AtomicBool,
    customers_done: AtomicBool,
}

impl<'a> Traffic<'a> {
    pub fn new(simulator: &'a Simulator, staff: &'a Api) -> Self {
        let (written_count, reply_count, last_phone) = Default::default();
        let (stopped, customers_done) = Default::default();
        Self { simulator, staff, written_count, reply_count, last_phone, stopped, customers_done }
    }

    /// Whether the traffic has stopped. An error stops it early.
    pub fn is_stopped(&self) -> bool {
        self.stopped.load(Relaxed)
    }

    /// Customers write while `inject_faults` runs. On return, all conversations are closed.
    pub fn run_during<T>(
        &self,
        channels: &[&str],
        customers: u32,
        inject_faults: impl FnOnce() -> anyhow::Result<T>,
    ) -> anyhow::Result<(T, SentTexts)> {
        std::thread::scope(|scope| {
            let desk = scope.spawn(|| self.stop_on_error(self.run_replier()));
            let seats = channels.iter().flat_map(|channel| (0..customers).map(move |_| *channel));
            let writers: Vec<_> = seats
                .map(|channel| scope.spawn(move || self.stop_on_error(self.run_customers(channel))))
                .collect();
            let result = inject_faults();
            self.stopped.store(true, Relaxed);
            let phones: Vec<_> = writers.into_iter().map(join).collect();
            self.customers_done.store(true, Relaxed);
            let mut sent = SentTexts { replies: join(desk)?, ..SentTexts::default() };
            for written in phones {
                sent.by_phone.extend(written?.by_phone);
            }
            Ok((result?, sent))
        })
    }

    fn stop_on_error<T>(&self, result: anyhow::Result<T>) -> anyhow::Result<T> {
        result.inspect_err(|_| self.stopped.store(true, Relaxed))
    }

    /// Simulates customers on one channel, one after another.
    fn run_customers(&self, channel: &str) -> anyhow::Result<SentTexts> {
        let mut sent = SentTexts::default();
        while !self.is_stopped() {
            let phone = format!("{channel}/{}", self.last_phone.fetch_add(1, Relaxed) + 1);
            for number in (1..=MESSAGES_PER_PHONE).take_while(|_| !self.is_stopped()) {
                let word = format!("in:{phone}:{number}");
                let action = json!({"type": "text", "text": word});
                let response = self.simulator.request(&format!("phones/{phone}"), Some(&action))?;
                // 502 means that the provider gave up.
                ensure!(
                    matches!(response.status, 200 | 502),
                    "{word}: {} {}",
                    response.status,
                    response.body
                );
                sent.by_phone.entry(phone.clone()).or_default().push((word, response.status == 200));
                self.written_count.fetch_add(1, Relaxed);
                pause(Duration::from_secs(1));
            }
        }
        Ok(sent)
    }

    /// Serves each conversation that appears in the records, until the customers are done.
    fn run_replier(&self) -> anyhow::Result<Vec<String>> {
        std::thread::scope(|scope| {
            let mut known = BTreeSet::new();
            let mut serving = Vec::new();
            let mut replies = Vec::new();
            // The list may lag, so it is read a few more times at the end.
            let mut last_rounds = 5;
            while last_rounds > 0 {
                last_rounds -= u32::from(self.customers_done.load(Relaxed));
                let open = self.staff.sessions("&state=new,open,offline")?;
                for session in open.into_iter().filter(|session| known.insert(session.clone())) {
                    serving.push(scope.spawn(move || self.serve(&session)));
                }
                for finished in serving.extract_if(.., |thread| thread.is_finished()) {
                    replies.extend(join(finished)?);
                }
                pause(Duration::from_secs(1));
            }
            for thread in serving {
                replies.extend(join(thread)?);
            }
            Ok(replies)
        })
    }

    /// Replies to each message, then closes. Returns the acknowledged replies.
    fn serve(&self, session: &str) -> anyhow::Result<Vec<String>> {
        let mut replies = Vec::new();
        let mut from = 0;
        let mut last_message = now();
        while replies.len() < REPLIES_PER_SESSION && last_message.elapsed() < CLOSE_AFTER_SILENCE {
            let page = self.staff.get(&format!("/v1/sessions/{session}/events?from={from}&wait=2"))?;
            from = page["next"].as_u64().context("a page of events has no `next`")?;
            for event in items(&page["events"]) {
                let Some(name) = text(&event["text"]).strip_prefix("in:") else { continue };
                let reply = format!("out:{name}");
                let body = json!({"id": format!("reply-{}", event["seq"]), "text": reply});
                let (status, response) =
                    self.staff.request(&format!("/v1/sessions/{session}/messages"), Some(&body))?;
                // WeChat's quota can run out while replies lag behind.
                ensure!(
                    status < 300 || response["code"] == "reply_window_closed",
                    "{reply}: {status} {response}"
                );
                replies.extend((status < 300).then_some(reply));
                self.reply_count.fetch_add(u32::from(status < 300), Relaxed);
                last_message = now();
            }
        }
        self.staff.act(session, "close", &json!({"id": "end"}))?;
        Ok(replies)
    }
}

fn join<T>(thread: ScopedJoinHandle<'_, anyhow::Result<T>>) -> anyhow::Result<T> {
    thread.join().ok().context("a thread of the drill panicked")?
}

//! Checks that every scripted conversation is listed, keeps its transcript, and belongs to its contact and agent.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use holdfast_testkit::api::{Api, items, text};
use holdfast_testkit::cluster::plan::Plan;
use holdfast_testkit::wait::{now, pause};
use serde_json::Value;

use super::operator::Release;
use crate::drill::reports::expect_none;
use crate::drill::reports::traffic::{EndedSession, Tally};
use crate::report::Report;

/// The longest wait for what is written in the background.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(90);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(5);
/// Concurrent reads. Conversations keep ending during a check, so a slow one makes the next one longer.
const CONCURRENT_READS: usize = 12;

pub struct Records {
    /// Each request goes to the next node.
    staff: Api,
    /// The first reading of each stopped conversation, and the release that served it.
    transcripts: BTreeMap<String, (Value, Release)>,
}

impl Records {
    pub fn new(plan: &Plan, key: &str) -> Self {
        Self { staff: Api::staff(plan, key), transcripts: BTreeMap::new() }
    }

    pub fn retried_errors(&self) -> Vec<String> {
        self.staff.errors()
    }

    /// Checks the lists and transcripts of conversations that have ended, while all nodes run `release`.
    pub fn check(
        &mut self,
        phase: &str,
        records: &[EndedSession],
        release: Release,
        report: &mut Report,
    ) -> anyhow::Result<()> {
        eprintln!("--- {phase}: read the lists and transcripts of {} conversations", records.len());
        expect_none(
            report,
            &format!("record lists {phase}"),
            &retry_until_equal(|| self.list_mismatches(records))?,
        );
        let mut changed = Vec::new();
        let transcripts = in_parallel(records, |record| self.transcript(&record.session))?;
        for (record, events) in records.iter().zip(&transcripts) {
            changed.extend(self.compare(&record.session, events, release));
        }
        expect_none(report, &format!("transcripts {phase}"), &changed);
        Ok(())
    }

    /// Conversations that a list lacks or repeats. Lists also hold open conversations, which are not checked.
    fn list_mismatches(&self, records: &[EndedSession]) -> anyhow::Result<Vec<String>> {
        let lists = group_by_keys(records, |record| {
            let EndedSession { lane, email, is_answered, .. } = record;
            let all = [
                "&state=closed".to_owned(),
                format!("&service=lane-{lane}"),
                format!("&contact.email={email}"),
            ];
            all.into_iter().chain(is_answered.then(|| format!("&agent=agent-{lane}"))).collect()
        });
        let found = in_parallel(&Vec::from_iter(lists), |(filter, expected)| {
            let listed = self.staff.sessions(filter)?;
            let mismatches = expected.iter().filter_map(|session| {
                let count = listed.iter().filter(|listed| listed == session).count();
                (count != 1).then(|| format!("{filter} has {session} {count} times"))
            });
            Ok(mismatches.collect::<Vec<_>>())
        })?;
        Ok(found.concat())
    }

    /// The events of a conversation, once it has stopped.
    fn transcript(&self, session: &str) -> anyhow::Result<Value> {
        let mut events = Value::Null;
        let open = retry_until_equal(|| {
            events = self.staff.get(&format!("/v1/records/{session}/transcript"))?["events"].take();
            let is_stopped = items(&events).last().is_some_and(|event| event["type"] == "stopped");
            Ok(Vec::from_iter((!is_stopped).then(|| format!("{session} has not stopped"))))
        })?;
        ensure!(open.is_empty(), "{session} has not stopped within {CATCH_UP_TIMEOUT:?}: {events}");
        Ok(events)
    }

    fn compare(&mut self, session: &str, events: &Value, release: Release) -> Option<String> {
        let (first, first_release) =
            self.transcripts.entry(session.to_owned()).or_insert_with(|| (events.clone(), release));
        let is_same = match (*first_release, release) {
            (Release::Previous, Release::Current) => is_superset(events, first),
            (Release::Current, Release::Previous) => is_superset(first, events),
            (Release::Previous, Release::Previous) | (Release::Current, Release::Current) => {
                *first == *events
            }
        };
        (!is_same).then(|| format!("{session} has {events} instead of {first}"))
    }

    /// Each email address must have one contact, whose history is exactly that address's conversations.
    pub fn check_contacts(&self, records: &[EndedSession], report: &mut Report) -> anyhow::Result<()> {
        eprintln!("--- read the history of every contact");
        let by_email = group_by_keys(records, |record| vec![record.email.clone()]);
        let mismatches = retry_until_equal(|| {
            let mut found = Vec::new();
            for (email, expected) in &by_email {
                let contacts = self.staff.get(&format!("/v1/contacts?email={email}"))?;
                let [contact] = items(&contacts["contacts"]) else {
                    found.push(format!("{email} has {} contacts", items(&contacts["contacts"]).len()));
                    continue;
                };
                let history = self.contact_history(text(&contact["contact_id"]))?;
                if !history.iter().eq(expected) {
                    found.push(format!("{email} has {history:?} instead of {expected:?}"));
                }
            }
            Ok(found)
        })?;
        expect_none(report, "contacts against the drill's customers", &mismatches);
        Ok(())
    }

    /// The conversations of a contact, sorted by id.
    fn contact_history(&self, contact: &str) -> anyhow::Result<Vec<String>> {
        let entries = self.staff.entries(&format!("/v1/contacts/{contact}/history?limit=100"), "entries")?;
        let mut sessions = Vec::from_iter(entries.iter().map(|it| text(&it["record"]["session"]).to_owned()));
        sessions.sort();
        Ok(sessions)
    }

    /// The report must have each agent's conversations and working time.
    pub fn check_agents(
        &self,
        records: &[EndedSession],
        tally: &Tally,
        report: &mut Report,
    ) -> anyhow::Result<()> {
        let (from, to) = tally.days.first().zip(tally.days.last()).context("the drill recorded no day")?;
        let figures = self.staff.get(&format!("/v1/statistics?from={from}&to={to}&zone=UTC&of=agent"))?;
        let agents = group_by_keys(records, |record| {
            record.is_answered.then(|| format!("agent-{}", record.lane)).into_iter().collect()
        });
        let mut mismatches = Vec::new();
        for (agent, sessions) in agents {
            let row = items(&figures["rows"]).iter().find(|row| row["id"] == agent);
            let metrics = row.map_or(&Value::Null, |row| &row["metrics"]);
            let handled = &metrics["handled"];
            let time = &metrics["signed_in_time"];
            if *handled != sessions.len() || time.as_f64() <= Some(0.0) {
                mismatches.push(format!("{agent} handled {handled} of {} in {time}", sessions.len()));
            }
        }
        expect_none(report, "agents against the drill's counts", &mismatches);
        Ok(())
    }
}

fn group_by_keys(
    records: &[EndedSession],
    keys: impl Fn(&EndedSession) -> Vec<String>,
) -> BTreeMap<String, BTreeSet<&str>> {
    let mut groups = BTreeMap::<_, BTreeSet<_>>::new();
    for record in records {
        for key in keys(record) {
            groups.entry(key).or_default().insert(record.session.as_str());
        }
    }
    groups
}

fn in_parallel<T: Sync, R: Send>(
    all: &[T],
    read: impl Fn(&T) -> anyhow::Result<R> + Sync,
) -> anyhow::Result<Vec<R>> {
    std::thread::scope(|scope| {
        let chunks = all.chunks(all.len() / CONCURRENT_READS + 1);
        let threads: Vec<_> = chunks
            .map(|chunk| scope.spawn(|| chunk.iter().map(&read).collect::<Result<Vec<_>, _>>()))
            .collect();
        let mut results = Vec::new();
        for thread in threads {
            results.extend(thread.join().ok().context("a thread of the drill panicked")??);
        }
        Ok(results)
    })
}

/// Repeats a check until it finds no difference, and returns the last differences.
pub fn retry_until_equal(
    mut check: impl FnMut() -> anyhow::Result<Vec<String>>,
) -> anyhow::Result<Vec<String>> {
    let began = now();
    let mut shown = now();
    loop {
        let differences = check()?;
        if differences.is_empty() || began.elapsed() > CATCH_UP_TIMEOUT {
            return Ok(differences);
        }
        if shown.elapsed() > PROGRESS_INTERVAL {
            shown = now();
            eprintln!("    {} differences, such as: {:.200}", differences.len(), differences[0]);
        }
        pause(Duration::from_millis(500));
    }
}

/// Whether `newer` differs from `older` only by additional fields.
fn is_superset(newer: &Value, older: &Value) -> bool {
    match (newer, older) {
        (Value::Object(newer), Value::Object(older)) => {
            older.iter().all(|(name, older)| newer.get(name).is_some_and(|newer| is_superset(newer, older)))
        }
        (Value::Array(newer), Value::Array(older)) => {
            newer.len() == older.len()
                && newer.iter().zip(older).all(|(newer, older)| is_superset(newer, older))
        }
        _ => newer == older,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_newer_transcript_may_add_fields_but_no_events() {
        let older = json!([{"seq": 1, "text": "Hello"}]);
        assert!(is_superset(&json!([{"seq": 1, "text": "Hello", "channel": null}]), &older));
        for newer in [
            json!([]),
            json!([{"seq": 1}]),
            json!([{"seq": 1, "text": "Hallo"}]),
            json!([{"seq": 1, "text": "Hello"}, {"seq": 2}]),
        ] {
            assert!(!is_superset(&newer, &older), "{newer}");
        }
    }
}

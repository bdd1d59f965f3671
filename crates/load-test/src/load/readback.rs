//! Reads each session's final transcript into the history, both as the customer and as the agent.

use std::sync::Arc;

use futures_util::{StreamExt, stream};

use super::link::wire;
use super::part::history_event;
use super::run::{Run, ServerSession};
use crate::history::{ActorLog, Event, Line, Transcript};
use holdfast_base::limits::LOAD_CONCURRENT_READ_BACKS;

pub(super) async fn read_customer_transcripts(run: &Arc<Run>) {
    stream::iter(&run.sessions)
        .for_each_concurrent(LOAD_CONCURRENT_READ_BACKS, |session| async {
            let log = session.customer_log.lock().take();
            let (Some(mut log), Some(opened)) = (log, session.session.get()) else { return };
            let path = [format!("/v1/sessions/{}/transcript", opened.id)];
            let text = run.fetch_transcript(&run.options.urls, &path, &opened.token).await;
            log_transcript(run, &mut log, opened, text);
        })
        .await;
}

/// Reads the transcripts of the sessions that this agent handled last.
pub(super) async fn read_agent_transcripts(run: &Arc<Run>, index: usize, log: &mut ActorLog, token: &str) {
    for opened in run.sessions_of(index) {
        // An archived session is available only as a record.
        let paths = [
            format!("/v1/sessions/{}/transcript", opened.id),
            format!("/v1/records/{}/transcript", opened.id),
        ];
        let text = run.fetch_transcript(&run.options.staff_urls, &paths, token).await;
        log_transcript(run, log, opened, text);
    }
}

fn log_transcript(run: &Run, log: &mut ActorLog, opened: &ServerSession, text: Option<String>) {
    let Some(text) = text else { return };
    let Ok(transcript) = serde_json::from_str::<wire::Transcript<'_>>(&text) else {
        return run.counts.record_rejection("a transcript", "cannot be parsed");
    };
    let a = log.number();
    let s = opened.number;
    for event in &transcript.events {
        let t = event.at.as_ref().map_or(0, |at| run.run_time_of(&at.0));
        let d = event.timer_deadline().map(|at| run.run_time_of(at));
        log.write(&Line::Kept(Event { t, d, ..history_event(event, a, s, true) }));
    }
    log.write(&Line::Transcript(Transcript { a, s, count: transcript.events.len() as u64 }));
    log.flush();
}

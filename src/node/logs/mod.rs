//! Log lines, traces and audit lines: how they look and where they go. Field names are declared in [`fields`]. Never
//! sees chat text, userdata or a token: nobody hands it any.

pub mod fields;
mod targets;
mod traces;

use std::io::IsTerminal as _;

use tracing::{Level, Metadata};
use tracing_subscriber::filter::{FilterExt as _, LevelFilter, filter_fn};
use tracing_subscriber::layer::{Filter, SubscriberExt as _};
use tracing_subscriber::util::SubscriberInitExt as _;
use tracing_subscriber::{EnvFilter, Layer as _, Registry};

use super::config::{LogFormat, Settings};

pub use traces::{TraceError, Traces};

/// Default levels for libraries, which `log.level` can override by naming the same target.
///
/// Three modules of openraft log every failed heartbeat, replication and vote request, many times a second
/// while a peer is down. They stay off even with `openraft=warn`. The failure detector logs the outage once,
/// and the cluster crate logs a fatal Raft error. rlibphonenumber would log phone numbers.
const QUIET: &str = "hyper=warn,h2=warn,rustls=warn,opentelemetry=warn,reqwest=warn,scylla=warn,openraft=error,\
                     openraft::core::heartbeat=off,openraft::core::raft_core=off,openraft::replication=off,\
                     rlibphonenumber=off";

/// Logs as the settings say, from now to the end of the process. Keep the answer until the end: it sends what is left.
pub fn start(settings: &Settings) -> Result<Traces, TraceError> {
    let filter = heard(&settings.log.level);
    let lines = tracing_subscriber::fmt::layer()
        .with_writer(targets::Released(std::io::stderr))
        .with_ansi(std::io::stderr().is_terminal());
    let lines = match settings.log.format {
        LogFormat::Json => lines.json().flatten_event(true).with_span_list(false).boxed(),
        LogFormat::Text => lines.compact().boxed(),
    };
    let (traces, spans) = Traces::start(settings)?;
    let layers: Registry = tracing_subscriber::registry();
    // A second subscriber in one process is a test that starts two nodes: the first one goes on.
    let _ = layers.with(spans).with(lines.with_filter(filter)).try_init();
    Ok(traces)
}

/// What is written of all that is said. Without a hint on either filter every line of every library, down to the last `trace`,
/// would be made ready for them to refuse.
fn heard<S>(level: &str) -> impl Filter<S> + use<S> {
    let filter = EnvFilter::new(format!("{QUIET},{}", targets::expand(level)));
    filter.and(filter_fn(keeps_secrets).with_max_level_hint(LevelFilter::TRACE))
}

/// Whether a line can be trusted to hold no content. Libraries know no chat: below `info` some print the frames and headers
/// that pass through them, so there they are not heard, whatever the operator asked for.
fn keeps_secrets(line: &Metadata<'_>) -> bool {
    *line.level() <= Level::INFO || line.target().starts_with("holdfast") || line.target() == fields::AUDIT
}

/// Writes one audit line: who did what to whom. Never text of a chat.
pub fn audit(who: &str, what: &'static str, whom: &str, outcome: &'static str) {
    tracing::info!(target: fields::AUDIT, who, what, whom, outcome, "audit");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_nobody_hears_is_not_even_asked_about() {
        let hint = |level| Filter::<Registry>::max_level_hint(&heard(level));
        assert_eq!(hint("info"), Some(LevelFilter::INFO));
        assert_eq!(hint("warn,holdfast=debug"), Some(LevelFilter::DEBUG));
    }

    #[test]
    fn failed_raft_requests_are_logged_only_when_their_module_is_named() {
        let logged = |level| {
            let lines = tracing_subscriber::fmt::layer().with_writer(std::io::sink).with_filter(heard(level));
            tracing::subscriber::with_default(Registry::default().with(lines), || {
                [
                    tracing::enabled!(target: "openraft::core::heartbeat::worker", Level::WARN),
                    tracing::enabled!(target: "openraft::core::raft_core", Level::ERROR),
                    tracing::enabled!(target: "openraft::replication", Level::WARN),
                    tracing::enabled!(target: "openraft::storage::helper", Level::ERROR),
                ]
            })
        };
        assert_eq!(logged("info"), [false, false, false, true]);
        assert_eq!(logged("info,openraft=warn"), [false, false, false, true]);
        assert_eq!(logged("info,openraft::replication=warn"), [false, false, true, true]);
    }

    #[test]
    fn a_room_is_heard_by_its_name_in_the_map() {
        assert!(std::any::type_name::<crate::shard::fence::CheckPace>().starts_with("holdfast_shard::"));
        let lines = tracing_subscriber::fmt::layer().with_writer(std::io::sink);
        let lines = lines.with_filter(heard("info,holdfast::shard=debug,holdfast::edge=debug"));
        tracing::subscriber::with_default(Registry::default().with(lines), || {
            assert!(tracing::enabled!(target: "holdfast_shard::membership", Level::DEBUG));
            assert!(tracing::enabled!(target: "holdfast_api::live", Level::DEBUG));
            assert!(!tracing::enabled!(target: "holdfast_store::store", Level::DEBUG));
        });
    }
}

//! Sets up logs, audit lines and traces. Field names are declared in [`fields`]. Callers must never log chat
//! text, userdata or a token.

pub mod fields;
mod traces;

use std::io::IsTerminal as _;

pub use traces::{TraceError, Traces};
use tracing::{Level, Metadata};
use tracing_subscriber::filter::{FilterExt as _, LevelFilter, filter_fn};
use tracing_subscriber::layer::{Filter, SubscriberExt as _};
use tracing_subscriber::util::SubscriberInitExt as _;
use tracing_subscriber::{EnvFilter, Layer as _, Registry};

use crate::settings::{LogFormat, Settings};

/// The default log levels of libraries. `log.level` can override a level by naming the same target.
///
/// Three modules of openraft log every failed heartbeat, replication and vote request, many times a second
/// while a peer is down. These modules stay off even with `openraft=warn`. Their lines are redundant: the
/// failure detector logs the outage once, and the cluster crate logs any fatal Raft error. The library
/// `rlibphonenumber` is off because it would log phone numbers.
const LIBRARY_LOG_LEVELS: &str = "hyper=warn,h2=warn,rustls=warn,opentelemetry=warn,reqwest=warn,scylla=warn,openraft=error,\
                     openraft::core::heartbeat=off,openraft::core::raft_core=off,openraft::replication=off,\
                     rlibphonenumber=off";

/// Starts logging for the rest of the process. Keep the returned value until shutdown, and then call
/// [`Traces::finish`].
pub fn start(settings: &Settings) -> Result<Traces, TraceError> {
    let filter = log_filter(&settings.log.level);
    let lines = tracing_subscriber::fmt::layer()
        .with_writer(std::io::stderr)
        .with_ansi(std::io::stderr().is_terminal());
    let lines = match settings.log.format {
        LogFormat::Json => lines.json().flatten_event(true).with_span_list(false).boxed(),
        LogFormat::Text => lines.compact().boxed(),
    };
    let (traces, spans) = Traces::start(settings)?;
    let layers: Registry = tracing_subscriber::registry();
    // This call fails if a test starts two nodes in one process. The first subscriber then stays active.
    let _ = layers.with(spans).with(lines.with_filter(filter)).try_init();
    Ok(traces)
}

/// Builds the filter for log lines from `level` and [`is_safe_to_log`]. Both parts of the filter must report
/// their maximum level to `tracing`. Otherwise `tracing` would run the filter for every `trace!` call in
/// every library, instead of skipping those calls.
fn log_filter<S>(level: &str) -> impl Filter<S> + use<S> {
    let filter = EnvFilter::new(format!(
        "{LIBRARY_LOG_LEVELS},{}",
        level.replace("holdfast::shard", "holdfast_shard")
    ));
    filter.and(filter_fn(is_safe_to_log).with_max_level_hint(LevelFilter::TRACE))
}

/// Whether a line is safe to log. At `debug` and `trace`, some libraries print frames and headers, which can
/// contain chat text or tokens. Those two levels are therefore suppressed for libraries, regardless of
/// `log.level`.
fn is_safe_to_log(line: &Metadata<'_>) -> bool {
    *line.level() <= Level::INFO
        || line.target().starts_with("holdfast")
        || line.target() == fields::AUDIT_TARGET
}

/// Logs an audit line with the actor, the action, the action's target and the outcome. No argument may
/// contain chat text.
pub fn audit(who: &str, what: &'static str, whom: &str, outcome: &'static str) {
    tracing::info!(target: fields::AUDIT_TARGET, who, what, whom, outcome, "audit");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_filter_reports_its_maximum_level() {
        let hint = |level| Filter::<Registry>::max_level_hint(&log_filter(level));
        assert_eq!(hint("info"), Some(LevelFilter::INFO));
        assert_eq!(hint("warn,holdfast=debug"), Some(LevelFilter::DEBUG));
    }

    #[test]
    fn failed_raft_requests_are_logged_only_when_their_module_is_named() {
        let logged = |level| {
            let lines =
                tracing_subscriber::fmt::layer().with_writer(std::io::sink).with_filter(log_filter(level));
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
    fn the_documented_filter_selects_the_shard_crate() {
        assert!(std::any::type_name::<holdfast_shard::fence::CheckPace>().starts_with("holdfast_shard::"));
        let lines = tracing_subscriber::fmt::layer().with_writer(std::io::sink);
        let lines = lines.with_filter(log_filter("info,holdfast::shard=debug,holdfast_api=debug"));
        tracing::subscriber::with_default(Registry::default().with(lines), || {
            assert!(tracing::enabled!(target: "holdfast_shard::membership", Level::DEBUG));
            assert!(tracing::enabled!(target: "holdfast_api::live", Level::DEBUG));
            assert!(!tracing::enabled!(target: "holdfast_store::store", Level::DEBUG));
        });
    }
}

//! Monotonic counters of the peer port, for metrics.

use std::sync::atomic::{AtomicU64, Ordering};

/// Declares the counters once: the live atomics and the copy that is exported.
macro_rules! counters {
    ($($(#[$doc:meta])* $name:ident),* $(,)?) => {
        /// The live counters of the peer port.
        #[derive(Debug, Default)]
        pub struct LinkCounters { $($(#[$doc])* pub $name: AtomicU64,)* }

        /// A copy of [`LinkCounters`].
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct LinkFigures { $($(#[$doc])* pub $name: u64,)* }

        impl LinkCounters {
            /// The present values.
            #[must_use]
            pub fn figures(&self) -> LinkFigures {
                LinkFigures { $($name: self.$name.load(Ordering::Relaxed),)* }
            }
        }

        impl LinkFigures {
            /// Names and values, in order.
            #[must_use]
            pub fn named(&self) -> Vec<(&'static str, u64)> {
                vec![$((stringify!($name), self.$name),)*]
            }
        }
    };
}

counters! {
    /// Connections accepted by the port.
    accepted,
    /// Connections closed because a connection limit was reached.
    crowded_out,
    /// Incoming handshakes that succeeded.
    welcomed,
    /// Incoming handshakes with a wrong secret.
    refused_secret,
    /// Incoming handshakes for another cluster or node, or for an unsupported version or connection kind.
    refused_named,
    /// Incoming connections without TLS or without a trusted certificate.
    refused_tls,
    /// Incoming handshakes that were interrupted, were malformed or timed out.
    broken_hellos,
    /// Connections that this node opened.
    dialed,
    /// Outgoing handshakes that were rejected.
    hellos_refused,
    /// Outgoing connection attempts that failed for another reason.
    dials_failed,
    /// Calls sent to peers.
    calls_sent,
    /// Calls that were not sent, because a bound was reached or there was no link.
    calls_not_sent,
    /// Calls whose outcome stayed unknown.
    calls_unknown,
    /// Incoming calls that were handled.
    calls_handled,
    /// Incoming calls and streams rejected by a concurrency limit.
    calls_turned_away,
    /// Incoming requests that were canceled or timed out.
    calls_given_up,
    /// Streams opened by this node.
    streams_opened,
    /// Streams served to peers.
    streams_served,
    /// Connections ended because the other side broke the protocol.
    protocol_errors,
    /// Links that were established by the pool.
    links_up,
    /// Links that the pool lost.
    links_lost,
}

pub(crate) fn increment(counter: &AtomicU64) {
    counter.fetch_add(1, Ordering::Relaxed);
}

//! The peer port, which carries all traffic between nodes. Both sides authenticate with a shared secret. TLS
//! uses configured certificates, or a key derived from that secret. Payloads are opaque, and are never resent.
//!
//! | Type | Purpose |
//! |---|---|
//! | [`Identity`] | This process's names and keys |
//! | [`Port`] | Accepts connections, and dispatches them by kind (*lane*) |
//! | [`Dialer`] | Opens connections |
//! | [`CallClient`] | Concurrent requests and streams over one connection |
//! | [`Pipe`] | Ordered frames over a dedicated connection |
//! | [`Tunnel`] | An edge's raw bytes over a dedicated connection |
//! | [`Links`] | Maintains one [`CallClient`] per peer, and reports its state |

pub(crate) mod calls;
mod counters;
mod dial;
pub(crate) mod hello;
pub mod limits;
mod pipe;
mod pool;
mod port;
mod tasks;
mod tunnel;
mod wire;
mod words;

pub use calls::{
    CallClient, CallError, CallRejection, Handler, NotSent, PushError, StreamEvent, StreamSender,
    Subscription, UnknownOutcome,
};
pub use counters::{LinkCounters, LinkFigures};
pub use dial::{DialError, Dialer, DialerTls};
pub use hello::{HelloError, HelloRejection, Identity, IdentityError, TlsFault};
pub use pipe::{Pipe, PipeError, PipeHandler};
pub use pool::{ConnectError, LinkState, Links, Observer};
pub use port::{OnPeerConnected, Port, Services};
pub use tunnel::{Duplex, Tunnel, TunnelHandler};
pub use wire::{Connection, isolate_for};
pub use words::{Addressee, ConnectionKind, Peer, PeerId, PipeLane};

//! A transceiver bind that reconnects with backoff until it is stopped.

mod connection;
mod frames;
pub mod fuzzed;
mod lanes;

use std::sync::Arc;
use std::time::Duration;

use holdfast_channel_adapters::{ErrorClass, FailureReason, Secret};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot, watch};
use tokio::time::{Instant, timeout};
use tokio_rustls::rustls::ClientConfig;
use tokio_util::sync::CancellationToken;

use self::connection::Connection;
use self::frames::Frame;
use crate::{Incoming, Segment, Unavailable, status};

/// A connection that lasted this long did not fail in a tight loop.
const RESET_BACKOFF_AFTER: Duration = Duration::from_secs(2);

/// Where and how to bind.
#[derive(Clone)]
pub struct Settings {
    /// `HOST:PORT`.
    pub address: String,
    pub tls: Option<Arc<ClientConfig>>,
    pub system_id: String,
    pub password: Secret,
    pub system_type: String,
    /// The number of unanswered submissions.
    pub window: usize,
    pub timing: Timing,
}

/// The timers of a bind.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// For connecting and binding, for a write, and for a response.
    pub response_timeout: Duration,
    pub enquire_interval: Duration,
    /// How long a submission waits for the bind, and again for a place in the window.
    pub admission_timeout: Duration,
    pub first_backoff: Duration,
    /// Also the wait after rejected credentials.
    pub backoff_max: Duration,
    /// At a stop: for the requests in progress, and again for `unbind_resp`.
    pub unbind_timeout: Duration,
}

impl Default for Timing {
    fn default() -> Self {
        Self {
            response_timeout: Duration::from_secs(10),
            enquire_interval: Duration::from_secs(30),
            admission_timeout: Duration::from_secs(2),
            first_backoff: Duration::from_millis(250),
            backoff_max: Duration::from_secs(30),
            unbind_timeout: Duration::from_secs(1),
        }
    }
}

/// Receives what happens on a bind.
pub trait Listener: Send + Sync {
    /// Stores a delivery, within a bounded time. The response to the SMS center follows the result. The
    /// messages of one sender are passed one at a time.
    fn receive(&self, incoming: Incoming) -> impl Future<Output = Result<(), Unavailable>> + Send;

    /// The SMS center has received the response to this message, so an identical one is no redelivery. Called
    /// before the sender's next message is passed, and within a bounded time.
    fn on_acknowledged(&self, _: &Incoming) -> impl Future<Output = ()> + Send {
        std::future::ready(())
    }

    /// A delivery was too short to be read, and was rejected permanently.
    fn on_unreadable(&self);

    /// The bind was established, or else was lost or could not be established.
    fn on_bind_changed(&self, state: Result<(), &FailureReason>);
}

/// One bind of one account. [`Bind::run`] drives it.
pub struct Bind {
    settings: Settings,
    state: watch::Sender<State>,
    window: Arc<Semaphore>,
    stop: CancellationToken,
}

enum State {
    Starting,
    /// The window bounds the queue.
    Bound(mpsc::UnboundedSender<Submission>),
    Down(FailureReason),
    Stopped,
}

/// A `submit_sm` on its way to the connection.
struct Submission {
    frame: Frame,
    waiter: Waiter,
}

/// Receives the response. Dropping it reports an unknown outcome.
struct Waiter {
    response: oneshot::Sender<Result<Frame, FailureReason>>,
    _permit: OwnedSemaphorePermit,
}

impl Bind {
    /// Opens no connection yet.
    #[must_use]
    pub fn new(settings: Settings) -> Self {
        let window = Arc::new(Semaphore::new(settings.window));
        Self { settings, state: watch::Sender::new(State::Starting), window, stop: CancellationToken::new() }
    }

    /// Keeps the bind established until [`Self::stop`].
    pub async fn run(&self, listener: &impl Listener) {
        let timing = self.settings.timing;
        let mut backoff = timing.first_backoff;
        loop {
            let started = Instant::now();
            let Err(reason) = self.serve_connection(listener).await else { break };
            listener.on_bind_changed(Err(&reason));
            if reason.class == ErrorClass::AuthExpired {
                backoff = timing.backoff_max;
            } else if started.elapsed() >= RESET_BACKOFF_AFTER {
                backoff = timing.first_backoff;
            }
            self.state.send_replace(State::Down(reason));
            if timeout(backoff, self.stop.cancelled()).await.is_ok() {
                break;
            }
            backoff = timing.backoff_max.min(backoff * 2);
        }
        self.state.send_replace(State::Stopped);
    }

    /// `Ok` after a stop.
    async fn serve_connection(&self, listener: &impl Listener) -> Result<(), FailureReason> {
        let Some(opened) = self.stop.run_until_cancelled(frames::connect_and_bind(&self.settings)).await
        else {
            return Ok(());
        };
        let (sender, submissions) = mpsc::unbounded_channel();
        let connection = Connection::new(opened?, submissions, self.settings.timing);
        self.state.send_replace(State::Bound(sender));
        listener.on_bind_changed(Ok(()));
        connection.serve(listener, &self.stop).await
    }

    /// Finishes the requests in progress, unbinds, and waits until [`Self::run`] has ended.
    pub async fn stop(&self) {
        self.stop.cancel();
        // `self` holds the sender, so the channel cannot close.
        let _ = self.state.subscribe().wait_for(|state| matches!(state, State::Stopped)).await;
    }

    /// Why the last attempt to bind failed or the bind was lost; `None` while it is established.
    #[must_use]
    pub fn failure(&self) -> Option<FailureReason> {
        match &*self.state.borrow() {
            State::Down(reason) => Some(reason.clone()),
            State::Starting | State::Bound(_) | State::Stopped => None,
        }
    }

    /// Waits for the result of the first attempt to bind, and briefly for a lost bind to return.
    ///
    /// # Errors
    /// There is no bind.
    pub async fn await_bound(&self) -> Result<(), FailureReason> {
        let _ = self.state.subscribe().wait_for(|state| !matches!(state, State::Starting)).await;
        self.submission_queue().await.map(drop)
    }

    /// Sends one segment, and returns the SMS center's id of it.
    ///
    /// # Errors
    /// It was not accepted. If the class is `UnknownOutcome`, it was written and may have been accepted.
    pub async fn submit(&self, from: &str, to: &str, segment: &Segment) -> Result<String, FailureReason> {
        let frame = Frame::submit_sm(from, to, segment)?;
        let permit =
            timeout(self.settings.timing.admission_timeout, self.window.clone().acquire_owned()).await;
        let permit = permit.ok().and_then(Result::ok).ok_or_else(|| {
            FailureReason::new(ErrorClass::RateLimited, "The bind's window is full.")
                .with_fix("Raise `window` if the provider allows it, or lower `rate`.")
        })?;
        let (sender, response) = oneshot::channel();
        let submission = Submission { frame, waiter: Waiter { response: sender, _permit: permit } };
        self.submission_queue().await?.send(submission).map_err(|_| not_bound())?;
        let unknown = |_| FailureReason::new(ErrorClass::UnknownOutcome, "The SMS center did not respond.");
        let response = response.await.map_err(unknown)??;
        match response.status {
            status::OK if !response.is_nack() => Ok(response.message_id()),
            other => Err(status::submission_failure(other)),
        }
    }

    async fn submission_queue(&self) -> Result<mpsc::UnboundedSender<Submission>, FailureReason> {
        let mut state = self.state.subscribe();
        let is_settled = |state: &State| matches!(state, State::Bound(_) | State::Stopped);
        let _ = timeout(self.settings.timing.admission_timeout, state.wait_for(is_settled)).await;
        match &*self.state.borrow() {
            State::Bound(queue) => Ok(queue.clone()),
            State::Down(reason) => Err(reason.clone()),
            State::Starting | State::Stopped => Err(not_bound()),
        }
    }
}

fn not_bound() -> FailureReason {
    FailureReason::new(ErrorClass::Transient, "This node has no bind to the SMS center.")
}

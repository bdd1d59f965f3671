//! Lets a busy task wait for rare events without polling them on every turn. Polling a shutdown signal takes a
//! lock that all connections share.

use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::{AcqRel, Release};
use std::task::{Context, Poll, Wake, Waker};

use futures_util::task::AtomicWaker;

/// Polls a group of futures only after one of them has woken its waker.
pub struct PollOnWake {
    signal: Arc<Signal>,
    waker: Waker,
}

struct Signal {
    is_woken: AtomicBool,
    task: AtomicWaker,
}

impl Wake for Signal {
    fn wake(self: Arc<Self>) {
        self.is_woken.store(true, Release);
        self.task.wake();
    }
}

impl Default for PollOnWake {
    fn default() -> Self {
        let signal = Arc::new(Signal { is_woken: AtomicBool::new(true), task: AtomicWaker::new() });
        Self { waker: Waker::from(Arc::clone(&signal)), signal }
    }
}

impl PollOnWake {
    /// Calls `poll` only if its waker has fired or the previous call returned `Ready`. The caller may
    /// therefore replace a future that `poll` uses only after a `Ready` result; otherwise the new future may
    /// never be polled.
    pub fn poll<T>(&self, cx: &Context<'_>, poll: impl FnOnce(&mut Context<'_>) -> Poll<T>) -> Poll<T> {
        self.signal.task.register(cx.waker());
        if !self.signal.is_woken.swap(false, AcqRel) {
            return Poll::Pending;
        }
        let result = poll(&mut Context::from_waker(&self.waker));
        if result.is_ready() {
            self.signal.is_woken.store(true, Release);
        }
        result
    }
}

#[cfg(test)]
mod tests {
    use holdfast_runtime::mpsc;

    use super::*;

    #[test]
    fn a_future_is_polled_only_after_a_wake_up_or_a_result() {
        let seldom = PollOnWake::default();
        let (sender, mut receiver) = mpsc::channel(2);
        let mut polls = 0;
        let mut poll = || {
            seldom.poll(&Context::from_waker(Waker::noop()), |cx| {
                polls += 1;
                receiver.poll_recv(cx)
            })
        };
        assert_eq!([poll(), poll(), poll()], [Poll::Pending; 3]);
        sender.try_send(1).unwrap();
        sender.try_send(2).unwrap();
        assert_eq!([poll(), poll()], [Poll::Ready(Some(1)), Poll::Ready(Some(2))]);
        assert_eq!([poll(), poll()], [Poll::Pending; 2]);
        assert_eq!(polls, 4);
    }
}

//! A sleep in virtual time. Dropping it removes its timer.

use std::future::Future;
use std::pin::Pin;
use std::task::{Context, Poll};

use super::{Timer, World};

/// A sleep whose duration counts from its creation.
pub struct Sleep {
    world: World,
    timer_key: (u64, u64),
}

impl Sleep {
    pub(super) fn new(world: World, wait: u64) -> Self {
        let mut state = world.0.state.lock();
        state.last_id += 1;
        let timer_key = (state.now + wait, state.last_id);
        drop(state);
        Self { world, timer_key }
    }
}

impl Future for Sleep {
    type Output = ();

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<()> {
        let mut state = self.world.0.state.lock();
        if state.now >= self.timer_key.0 {
            return Poll::Ready(());
        }
        let before = state.timers.insert(self.timer_key, Timer::Wake(cx.waker().clone()));
        drop(state);
        drop(before);
        Poll::Pending
    }
}

impl Drop for Sleep {
    fn drop(&mut self) {
        let timer = self.world.0.state.lock().timers.remove(&self.timer_key);
        drop(timer);
    }
}

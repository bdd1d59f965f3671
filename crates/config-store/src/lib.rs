//! Stores and loads the versioned configuration, and keeps this node's copy of it.
//!
//! It imports the layers up to `shard-api`. Start at [`versions`].
//!
//! | Topic | Location |
//! |---|---|
//! | Secrets, standard responses and passwords | [`secrets`], [`responses`], [`passwords`] |
//! | Revocations, invitations, the second factor and staff preferences | [`accounts`] |
//! | Migrating the store of an earlier release | [`upgrade`] |

pub mod absences;
pub mod accounts;
pub mod centers;
#[cfg(test)]
mod centers_tests;
pub mod documents;
pub mod former;
pub mod guard;
pub mod levels;
mod mask_history;
mod metrics;
pub mod passwords;
pub mod people;
pub mod responses;
pub mod secrets;
pub mod upgrade;
#[cfg(test)]
mod upgrade_tests;
pub mod versions;

// The derive macros expand to `crate::codec`.
use holdfast_base::codec;
use holdfast_runtime::{Runtime, oneshot};

/// Runs blocking work on its own thread. `None` if the runtime dropped it.
pub async fn off_thread<T: Send + 'static>(
    runtime: &dyn Runtime,
    work: impl FnOnce() -> T + Send + 'static,
) -> Option<T> {
    let (done, result) = oneshot::channel();
    runtime.spawn_blocking(Box::new(move || drop(done.send(work()))));
    result.await.ok()
}

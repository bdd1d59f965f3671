//! Crash tests of the real binary. The tests kill a node under load, during a request and while idle, and
//! also make a journal unreadable. On failure, a randomized test prints the command that repeats the run.

mod disposition;
mod kills;
mod later;
mod nobody;
mod poison;
mod requeued;
mod restored;
mod stop;

use std::time::Duration;

const SEED_VARIABLE: &str = "HOLDFAST_TEST_SEED";

struct Rng {
    seed: u64,
    state: u64,
}

impl Rng {
    /// Creates a generator with the seed from [`SEED_VARIABLE`], or with a random seed. If the test fails, the
    /// generator prints its seed on drop.
    fn new() -> Self {
        let given = std::env::var(SEED_VARIABLE).ok().and_then(|text| text.parse().ok());
        let seed = given.unwrap_or_else(|| u64::from(std::process::id()) ^ now_millis());
        Self { seed, state: seed }
    }

    fn below(&mut self, bound: u64) -> u64 {
        self.state = self.state.wrapping_add(0x9E37_79B9_7F4A_7C15);
        let mut x = self.state;
        x = (x ^ (x >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        x = (x ^ (x >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        (x ^ (x >> 31)) % bound
    }
}

impl Drop for Rng {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let thread = std::thread::current();
            let test = thread.name().unwrap_or_default().to_owned();
            eprintln!("repeat with: {SEED_VARIABLE}={} cargo test --test it {test}", self.seed);
        }
    }
}

/// The current Unix time in milliseconds.
#[expect(clippy::disallowed_methods, reason = "the test must use the same clock as the load clients")]
fn now_millis() -> u64 {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    u64::try_from(since.expect("the time must be after 1970").as_millis())
        .expect("the time must fit in a u64")
}

/// Sleeps for a fixed time. These tests kill the node at random moments, so they cannot poll a condition
/// instead.
#[expect(clippy::disallowed_methods, reason = "a random kill time has no condition to wait for")]
async fn sleep_millis(millis: u64) {
    tokio::time::sleep(Duration::from_millis(millis)).await;
}

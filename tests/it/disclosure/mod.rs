//! Random sequences of operations plant unique words, and every output is searched for them as every reader. The
//! table in `docs/reference/disclosure.md` says who may see which. `docs/development/recipes.md` explains how to
//! add a feature.
//!
//! | File | Purpose |
//! |---|---|
//! | `operations.txt`, `outputs.txt`, `exempt.txt` | What is done, what is read, and what is neither |
//! | `lines.rs` | Reads these lists, and checks that they are complete |
//! | `scenes.txt`, `scenes.rs` | Fixed sequences, and the rule that plays every line once |
//! | `oracle.rs` | The table, and the model of conversations and words |
//! | `run.rs`, `variables.rs` | One seed's node, and its operations |
//! | `mailbox.rs` | Delivers, diverts and bounces emails, and checks what an erasure deletes |
//! | `center.toml`, `minimal.toml` | A configuration with every feature, and one with only defaults |
//! | `reading.rs` | Reads the outputs, and asks the oracle |
//! | `mocks.rs` | The mail servers, providers, bots, models and webhooks |

mod lines;
mod mailbox;
mod mocks;
mod oracle;
mod reading;
mod run;
mod scenes;
mod variables;

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::ops::Range;
use std::panic::AssertUnwindSafe;

use futures_util::{FutureExt as _, StreamExt as _, stream};

use self::lines::{OPERATIONS, OUTPUTS};
use self::oracle::{Cell, TABLE};
use self::run::Run;

/// The seeds of CI. The last one has the minimal configuration, and the others share the scenes.
const CI_SEEDS: u64 = 5;
const NIGHTLY_SEEDS: u64 = 200;
/// A seed often waits for the node.
const CONCURRENT_SEEDS: usize = 4;
const STEPS: usize = 60;
const STEPS_AFTER_SCENES: usize = 10;

const fn is_minimal(seed: u64) -> bool {
    seed % CI_SEEDS == CI_SEEDS - 1
}

/// `DISCLOSURE_SEEDS` is one seed, or a range such as `0..50`.
fn selected_seeds() -> Option<Range<u64>> {
    let text = std::env::var("DISCLOSURE_SEEDS").ok()?;
    let number = |text: &str| text.parse::<u64>().expect("DISCLOSURE_SEEDS must be like `7` or `0..50`");
    Some(
        text.split_once("..").map_or_else(|| number(&text)..number(&text) + 1, |(a, b)| number(a)..number(b)),
    )
}

#[derive(Default)]
struct Coverage {
    exercised: BTreeSet<String>,
    failures: BTreeMap<String, String>,
}

/// `None` if the seed found a leak.
async fn run_seed(seed: u64) -> Option<Coverage> {
    let mut run = Run::start(seed).await;
    if seed < CI_SEEDS {
        run.run_assigned_scenes().await;
    }
    for _ in 0..if seed < CI_SEEDS { STEPS_AFTER_SCENES } else { STEPS } {
        run.step().await;
    }
    run.finish().await;
    run.leaks
        .is_empty()
        .then(|| Coverage { exercised: take(&mut run.exercised), failures: take(&mut run.failures) })
}

/// Runs all seeds, also after one has failed.
async fn run_seeds(seeds: Range<u64>) -> Coverage {
    let runs = stream::iter(seeds).map(|seed| async move {
        AssertUnwindSafe(run_seed(seed)).catch_unwind().await.ok().flatten().ok_or(seed)
    });
    let results: Vec<_> = runs.buffer_unordered(CONCURRENT_SEEDS).collect().await;
    let failed: Vec<&u64> = results.iter().filter_map(|result| result.as_ref().err()).collect();
    assert!(
        failed.is_empty(),
        "the seeds {failed:?} failed, as printed above; DISCLOSURE_SEEDS=N repeats one"
    );
    let mut all = Coverage::default();
    for coverage in results.into_iter().flatten() {
        all.exercised.extend(coverage.exercised);
        all.failures.extend(coverage.failures);
    }
    all
}

#[tokio::test]
async fn no_reader_receives_what_the_disclosure_table_denies() {
    if let Some(seeds) = selected_seeds() {
        run_seeds(seeds).await;
        return;
    }
    let count = if std::env::var_os("FULL_SWEEPS").is_some() { NIGHTLY_SEEDS } else { CI_SEEDS };
    let Coverage { exercised, failures } = run_seeds(0..count).await;
    let lines = OPERATIONS.iter().chain(&*OUTPUTS).filter(|line| !line.has("may_fail"));
    let required =
        lines.map(|line| line.text.as_str()).chain(scenes::scenes()).chain(scenes::minimal_scenes());
    let missing: Vec<String> = required
        .filter(|text| !exercised.contains(*text))
        .map(|text| format!("{text}\n    {}", failures.get(text).map_or("", String::as_str)))
        .collect();
    assert!(missing.is_empty(), "these never succeeded; add a scene to scenes.txt:\n{}", missing.join("\n"));
    let is_seen = |cell: &Cell| exercised.contains(&format!("{cell:?}"));
    // A test that finds no words would pass, so each row and column must have been seen.
    for (row, column) in &TABLE.allowed {
        assert!(TABLE.allowed.iter().any(|cell| cell.0 == *row && is_seen(cell)), "nobody received a {row}");
        assert!(
            TABLE.allowed.iter().any(|cell| cell.1 == *column && is_seen(cell)),
            "{column} received nothing"
        );
    }
}

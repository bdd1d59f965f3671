//! Checks the cluster row and the fences, which keep an evicted owner from acknowledging writes that its
//! successor does not see.

use super::super::facts::Facts;
use super::super::finding::Finding;

pub(super) fn run(facts: &Facts) -> [Finding; 3] {
    [shards(facts), generation(facts), fences(facts)]
}

fn shards(facts: &Facts) -> Finding {
    let configured = facts.config.shards;
    match facts.cluster.as_ref().map(|cluster| cluster.shard_count) {
        None => {
            Finding::ok("shards", format!("no node has started yet; the store will have {configured} shards"))
        }
        Some(stored) if stored == configured => Finding::ok("shards", format!("{stored} shards")),
        Some(stored) => Finding::refuse(
            "shards",
            format!(
                "the store was created with {stored} shards, but this node expects {configured}; the number \
                 cannot change"
            ),
        ),
    }
}

fn generation(facts: &Facts) -> Finding {
    let Some(cluster) = &facts.cluster else { return Finding::ok("generation", "no node has started yet") };
    let newest = cluster.generation;
    if !cluster.is_fencing_pending() {
        return Finding::ok("generation", format!("generation {newest}; all earlier ones are fenced"));
    }
    let message = format!(
        "generation {newest} was started but not completed; the next start or bootstrap uses a new one"
    );
    Finding::warn("generation", message)
}

fn fences(facts: &Facts) -> Finding {
    let Some(fences) = &facts.fences else {
        return Finding::ok("fences", "no generation has needed fencing");
    };
    let of = format!("of generation {}", fences.generation);
    if fences.rows_with_ttl > 0 {
        let message = format!(
            "{} fences {of} have a TTL: when they expire, an evicted owner could write again",
            fences.rows_with_ttl
        );
        return Finding::refuse("fences", message);
    }
    if fences.missing_buckets.is_empty() {
        return Finding::ok("fences", format!("the fences {of} are present and permanent"));
    }
    let missing = fences.missing_buckets.len();
    Finding::refuse("fences", format!("{missing} fences {of} are missing: they were deleted"))
}

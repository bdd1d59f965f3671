//! The shortest scenarios in which breaking a protocol rule violates a guarantee. Each runs twice, with and
//! without its rule. The tables below map each script to the model mutations and protocol traces it replays.

mod above;
mod adoption;
mod ending;
mod fence_checks;
mod fencing;
mod generations;
mod lists;
mod marks;
mod projections;
mod torn;
mod twice;

use std::pin::Pin;

use super::testbed::{ReplicaPair, TraceRun};

pub type ScriptFuture<'a> = Pin<Box<dyn Future<Output = ()> + 'a>>;

/// A script. The flag is whether the rule is obeyed.
pub type Script = for<'a> fn(&'a TraceRun<'_>, bool) -> ScriptFuture<'a>;

pub struct Trace {
    /// The script's function name.
    pub name: &'static str,
    /// The model mutations and protocol traces that it replays.
    pub replays: &'static [&'static str],
    pub script: Script,
    pub is_fixed_by_read_repair: bool,
}

// The three replicas, and the pairs of them that form a quorum.
const A: usize = 0;
const B: usize = 1;
const C: usize = 2;
const AB: ReplicaPair = [A, B];
const AC: ReplicaPair = [A, C];
const BC: ReplicaPair = [B, C];

/// Builds a list of [`Trace`]s.
macro_rules! traces {
    ($($room:ident { $($script:ident: $($replays:ident),+;)+ })+) => {
        vec![$($(Trace {
            name: stringify!($script),
            replays: &[$(stringify!($replays)),+],
            script: |play, kept| Box::pin($room::$script(play, kept)),
            is_fixed_by_read_repair: FIXED_BY_READ_REPAIR.contains(&stringify!($script)),
        }),+),+]
    };
}

const FIXED_BY_READ_REPAIR: &[&str] = &[
    "adopted_rows_are_not_repeated",
    "the_repeats_are_not_awaited",
    "a_found_record_is_trusted",
    "a_found_record_is_trusted_and_unlisted",
];

pub fn all() -> Vec<Trace> {
    let mut all = ownership_traces();
    all.extend(journal_traces());
    all.extend(other_traces());
    all
}

fn ownership_traces() -> Vec<Trace> {
    traces! {
        fencing {
            nobody_is_fenced: NoFence;
            only_the_last_is_fenced: FenceLastOnly, F1;
            a_shard_is_handed_on_unrecovered: FenceLastOnly, F1;
            a_shard_is_moved_live: MovedLive, F5;
            released_and_goes_on: ReleaseThenFinish, F5;
            fences_vanish: FencesVanish;
            only_the_last_generation_is_fenced: LastGeneration, F8b;
            only_one_bucket_is_fenced: OneBucket, F8b;
        }
        generations {
            the_mark_is_raised_early: RaiseFirst, F8b;
            a_generation_grants_early: GrantFirst, F8b;
            a_generation_reads_early: ReadFirst, F8b;
        }
        fence_checks {
            without_a_look: NoFenceCheck;
            the_look_begins_early: EarlyFenceCheck;
            the_journal_is_read_early: EarlyRead;
            the_heads_are_read_early: EarlyRead;
            what_was_adopted_is_not_looked_for: AdoptedNotChecked, F2;
            a_reader_shows_the_store: ReaderShowsAll, F6;
            a_reader_reads_the_heads_first: F6;
            another_incarnation_looks: OldIncarnation;
            not_found_without_a_look: F13b;
        }
    }
}

fn journal_traces() -> Vec<Trace> {
    traces! {
        adoption {
            no_cut: NoEpochStart;
            a_lazy_cut: LazyEpochStart, F3;
            adopted_rows_are_not_repeated: JournalNotAwaited, F4;
            the_cut_is_not_awaited: HeadsNotAwaited;
            the_cut_of_a_birth_is_not_awaited: HeadsNotAwaited;
            the_repeats_are_not_awaited: JournalNotAwaited;
            a_checkpoint_is_not_published: UnpublishedCheckpoint, F15a;
            a_newer_owners_checkpoint_is_used: NewerCheckpointUsed;
            a_replica_forgets: ReplicaForgets, F11;
            adopted_rows_do_not_count: AdoptedNotCounted;
        }
        torn {
            half_a_decision_is_published: HalfPublished;
            a_torn_decision_is_adopted: TornAdopted;
            a_torn_tail_is_dropped_though_published: TornDroppedAnywhere, HalfPublished;
        }
        twice {
            goes_on_without_memory: RestartInEpoch, F7;
            ids_are_not_looked_up: NoIdSearch;
            old_ids_are_not_paged_for: NoPaging;
            after_is_renewed: AfterRenewed;
            a_stale_owner_accepts: StaleAccepts;
            rows_off_the_chain_are_found: PagingOffChain;
        }
    }
}

/// Traces about lists, archiving and derived state.
fn other_traces() -> Vec<Trace> {
    traces! {
        lists {
            the_active_row_is_not_awaited: ListNotAwaited, AckBeforeRow, F9a;
            relies_on_the_former_row: RelyOnPredecessor, F15b;
            timestamps_from_clocks: ClockStamps, F15b;
            k_begins_again: CounterPerSession;
            wakes_unlisted: AckBeforeRow, F15c;
        }
        marks {
            the_last_delete_is_early: LastDeleteEarly;
            a_row_is_deleted_without_a_look: DeleteWithoutCheck;
            a_mark_passes_a_row_on_its_way: MarkPassesOwn;
            a_mark_passes_a_row_that_was_found: MarkPassesFound;
            a_mark_of_an_unread_list: MarkUnread;
        }
        ending {
            the_record_is_early: EarlyRecord, F9b;
            the_record_is_read_first: RecordReadFirst, F9c;
            the_record_is_not_read: NoRecordRead;
            the_journal_is_deleted_early: EarlyDelete;
            created_unread: CreateUnread, F9d;
            a_found_record_is_trusted: FoundRecordTrusted;
            a_found_record_is_trusted_and_unlisted: FoundRecordTrusted;
        }
        projections {
            a_projection_of_what_is_not_published: F10a;
            projections_by_clocks: F10b;
            erased_by_a_clock: F10b;
        }
        above {
            a_session_is_created_twice: F12a;
            the_record_forgets_ids: F12b;
            a_refusal_is_taken_for_a_no: F13a;
            capacity_is_granted_where_it_is_soft: F14;
            a_deposed_owner_grants_capacity: F14;
            a_deposed_node_goes_on_offering: F14;
        }
    }
}

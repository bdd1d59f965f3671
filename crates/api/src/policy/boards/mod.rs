//! The board's frames. What followers have in common is computed once for each refresh of the overview.

pub(super) mod today;
pub(super) mod view;

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use axum::extract::ws::Utf8Bytes;
use futures_util::FutureExt as _;
use holdfast_api_types::frames::{BoardPart, StaffServerFrame};
use holdfast_api_types::responses::board::Board;
use holdfast_config::center::{Center, StaffRole};
use holdfast_runtime::watch;
use holdfast_shard_api::overview::OverviewSnapshot;
use holdfast_shard_api::queues::QueueStatus;
use holdfast_shard_api::{BoxFuture, Principal, StaffRouter};
use parking_lot::Mutex;
use xxhash_rust::xxh3::xxh3_64;

use self::today::DayFigures;
use self::view::{CallerView, OverviewIndex};
use super::ApiState;
use super::follow_ups::latest_follow_up_count;
use super::inbox_counts::UnattendedCache;
use crate::http::render::serialize;

/// Frames of this size share [`BYTES_PER_SECOND`], so that hundreds of supervisors do not saturate a node.
const LARGE_FRAME_BYTES: usize = 16 * 1024;
const BYTES_PER_SECOND: u64 = 32_000_000;
const PAUSE_MAX_NANOS: u64 = 10_000_000_000;

/// What the followers on a node share.
#[derive(Default)]
pub struct Boards {
    latest: Mutex<Option<Arc<Snapshot>>>,
    /// The monotonic time until which large frames have used the bandwidth.
    bandwidth_used_until: Mutex<u64>,
    team_hashes: Mutex<BTreeMap<Team, watch::Sender<u64>>>,
}

/// Agents with the same rights and queues.
type Team = (GroupKey, Vec<String>);

/// One refresh of the overview, under one configuration.
pub(super) struct Snapshot {
    seen: OverviewSnapshot,
    center: Arc<Center>,
    pub index: Arc<OverviewIndex>,
    queues: BTreeMap<String, QueueStatus>,
    groups: Mutex<BTreeMap<GroupKey, Arc<Group>>>,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct GroupKey {
    roles: Vec<StaffRole>,
    units: Vec<String>,
    is_bot: bool,
    parts: Option<BTreeSet<BoardPart>>,
}

impl GroupKey {
    fn from_view(view: &CallerView<'_>) -> Self {
        let is_bot = view.account().is_some_and(|(_, own)| own.is_bot);
        Self {
            roles: view.principal.roles.clone(),
            units: view.principal.units.clone(),
            is_bot,
            parts: view.parts.cloned(),
        }
    }
}

/// What followers with equal rights and parts share.
struct Group {
    today: Option<Arc<DayFigures>>,
    follow_ups: Option<u32>,
    unattended: Option<UnattendedCache>,
    /// Only for supervisors.
    frame: OnceLock<Option<(u64, Utf8Bytes)>>,
}

impl Boards {
    /// How long a follower waits after a frame of this size. Below the limit, that ends before the next refresh.
    pub(crate) fn delay_after_frame(&self, bytes: usize, now: u64) -> Option<Duration> {
        (bytes >= LARGE_FRAME_BYTES).then(|| {
            let mut until = self.bandwidth_used_until.lock();
            let pause = until.saturating_sub(now) + bytes as u64 * 1_000_000_000 / BYTES_PER_SECOND;
            *until = now + pause.min(PAUSE_MAX_NANOS);
            Duration::from_nanos(*until - now)
        })
    }

    pub(super) fn snapshot(&self, router: &dyn StaffRouter, source: &OverviewSnapshot) -> Arc<Snapshot> {
        let center = router.center();
        let mut latest = self.latest.lock();
        let index = match latest.as_ref().filter(|it| Arc::ptr_eq(&it.seen.overview, &source.overview)) {
            Some(it) if it.seen.collected_at == source.collected_at && Arc::ptr_eq(&it.center, &center) => {
                return Arc::clone(it);
            }
            Some(it) => Arc::clone(&it.index),
            None => Arc::new(OverviewIndex::new(&source.overview)),
        };
        let source = source.clone();
        let queues = router.queues();
        Arc::clone(latest.insert(Arc::new(Snapshot {
            seen: source,
            center,
            index,
            queues,
            groups: Mutex::default(),
        })))
    }
}

/// A socket's access to the board.
#[derive(Clone)]
pub struct BoardFeed(pub(super) Arc<dyn StaffRouter>);

impl BoardFeed {
    /// The overview of all nodes, which [`board_frame`] filters for an account.
    pub fn overview(&self) -> watch::Receiver<OverviewSnapshot> {
        self.0.watch_overview()
    }
}

/// An account's frame, with a hash of everything in it except the time.
pub fn board_frame(
    state: &Arc<ApiState>,
    feed: &BoardFeed,
    source: &OverviewSnapshot,
    principal: &Principal,
    parts: Option<&BTreeSet<BoardPart>>,
) -> Option<(u64, Utf8Bytes)> {
    let router = &*feed.0;
    let snapshot = state.boards.snapshot(router, source);
    let view = CallerView { center: &snapshot.center, principal, parts };
    let group = Arc::clone(snapshot.groups.lock().entry(GroupKey::from_view(&view)).or_insert_with(|| {
        Arc::new(Group {
            today: if view.shows(BoardPart::Today) {
                today::cached_figures(state, router, principal)
            } else {
                None
            },
            follow_ups: latest_follow_up_count(router, principal),
            unattended: UnattendedCache::latest(router, principal),
            frame: OnceLock::new(),
        })
    }));
    let render = || {
        let board = Board {
            follow_ups: group.follow_ups,
            unattended: group.unattended.as_ref().and_then(|it| it.count(view.center, principal)),
            ..view.board(source, &snapshot.index, &snapshot.queues, group.today.as_deref())
        };
        let text = serialize(&StaffServerFrame::Board { board })?;
        // The time is the first field.
        let hash = xxh3_64(text.as_str().split_once(',')?.1.as_bytes());
        Some((hash, text))
    };
    if view.is_shared() { group.frame.get_or_init(render).clone() } else { render() }
}

/// Completes when an agent's board may differ from the frame with the hash `shown_hash`. A board of only
/// queues is the same for a whole team, so one task renders it at each refresh, and the team's sockets sleep.
/// Other boards get `None`.
pub fn team_board_changed(
    state: &Arc<ApiState>,
    feed: &BoardFeed,
    principal: &Principal,
    parts: Option<&BTreeSet<BoardPart>>,
    shown_hash: u64,
) -> Option<BoxFuture<()>> {
    let parts = parts.filter(|parts| parts.iter().eq([&BoardPart::Queues]))?;
    let mut teams = state.boards.team_hashes.lock();
    let center = feed.0.center();
    let view = CallerView { center: &center, principal, parts: Some(parts) };
    let key = (GroupKey::from_view(&view), view.account()?.1.queues.clone());
    let mut hash = match teams.entry(key) {
        Entry::Occupied(team) => team.get().subscribe(),
        Entry::Vacant(team) => {
            let (sender, receiver) = watch::channel(shown_hash);
            let task =
                render_for_team(state.clone(), feed.clone(), principal.clone(), center, sender.clone());
            let (state, key) = (state.clone(), team.key().clone());
            team.insert(sender);
            state
                .clone()
                .runtime
                .spawn(Box::pin(task.map(move |()| drop(state.boards.team_hashes.lock().remove(&key)))));
            receiver
        }
    };
    // The channel closes when the task ends, which also wakes the follower.
    Some(Box::pin(async move { drop(hash.wait_for(|hash| *hash != shown_hash).await) }))
}

/// Publishes the hash of a team's board, until nobody waits for it or the configuration changes the teams.
async fn render_for_team(
    state: Arc<ApiState>,
    feed: BoardFeed,
    principal: Principal,
    center: Arc<Center>,
    sender: watch::Sender<u64>,
) {
    let parts = BTreeSet::from([BoardPart::Queues]);
    let mut source = feed.overview();
    loop {
        let is_refreshed = tokio::select! {
            refreshed = source.changed() => refreshed.is_ok(),
            () = sender.closed() => false,
        };
        if !is_refreshed || !Arc::ptr_eq(&center, &feed.0.center()) {
            return;
        }
        let now = source.borrow().clone();
        let Some((hash, _)) = board_frame(&state, &feed, &now, &principal, Some(&parts)) else { return };
        sender.send_if_modified(|known| std::mem::replace(known, hash) != hash);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn large_frames_share_a_bandwidth_and_small_ones_never_wait() {
        let boards = Boards::default();
        let pauses: Vec<_> = (0..2_000).filter_map(|_| boards.delay_after_frame(320_000, 0)).collect();
        assert_eq!([0, 499, 1_999].map(|at| pauses[at].as_millis()), [10, 5_000, 10_000]);
        assert_eq!(boards.delay_after_frame(1_000, 0), None);
        assert_eq!(boards.delay_after_frame(320_000, PAUSE_MAX_NANOS), Some(Duration::from_millis(10)));
    }
}

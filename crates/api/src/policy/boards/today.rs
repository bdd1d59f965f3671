//! Today's queue figures on the board. A node reads them only while somebody views the board, and all of its
//! viewers share the result.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use holdfast_api_types::responses::board::{Today, TodayInboxRow, TodayRow};
use holdfast_api_types::time::Moment;
use holdfast_base::types::Time;
use holdfast_config::center::Center;
use holdfast_runtime::watch;
use holdfast_shard_api::{Principal, StaffRouter};
use holdfast_statistics::progress;
use holdfast_statistics::query::{self, QueryError};
use holdfast_statistics::reports::local::{Period, Zone};
use holdfast_statistics::reports::metric::QueueFigures;
use holdfast_statistics::reports::{Dimension, Measure, Quarter, TimeBasis, Vector};
use holdfast_store::rows::Rows;
use parking_lot::Mutex;

use crate::policy::{ApiState, Permission, Rights};

/// The time from the end of one read to the start of the next.
const REFRESH_INTERVAL_NANOS: u64 = 10_000_000_000;
/// How long `GET /v1/board` waits for a read that it has started.
const REFRESH_TIMEOUT: Duration = Duration::from_millis(500);

/// The figures of all units for one local day.
#[derive(Debug, PartialEq, Eq)]
pub struct DayFigures {
    period: Period,
    as_of: Option<Time>,
    /// By queue and unit.
    queues: BTreeMap<String, BTreeMap<String, Vector>>,
    /// By channel and unit; empty without a team inbox.
    channels: BTreeMap<String, BTreeMap<String, Vector>>,
}

/// The figures that were read last.
#[derive(Debug, Default)]
pub struct TodayCache {
    figures: watch::Sender<Option<Arc<DayFigures>>>,
    /// The monotonic time at which the next read may start; `u64::MAX` during a read.
    next_read_at: Mutex<u64>,
}

fn current_day(state: &ApiState, center: &Center) -> Option<Period> {
    let zone = Zone::named(center.report_zone()).ok()?;
    let date = zone.date(Quarter::containing(state.runtime.now().0));
    Period::day(zone, date).ok()
}

async fn read_figures(rows: &dyn Rows, center: &Center, period: Period) -> Result<DayFigures, QueryError> {
    let as_of = progress::status(rows).await?.as_of;
    let units = || center.units.keys().cloned().collect();
    let queues = query::totals_by_unit(rows, Dimension::Queue, units(), &period).await?;
    let channels = if center.services.values().any(|service| center.features(service).has_inbox) {
        query::totals_by_unit(rows, Dimension::Channel, units(), &period).await?
    } else {
        BTreeMap::new()
    };
    Ok(DayFigures { period, as_of, queues, channels })
}

/// Starts a read if one is due, and returns whether it did.
fn refresh_if_due(api: &Arc<ApiState>, router: &dyn StaffRouter, period: Period) -> bool {
    let mut due = api.today.next_read_at.lock();
    if api.runtime.monotonic_nanos() < *due {
        return false;
    }
    *due = u64::MAX;
    drop(due);
    let state = Arc::clone(api);
    let rows = router.journals().rows();
    let center = router.center();
    api.runtime.spawn(Box::pin(async move {
        let cache = &state.today;
        match read_figures(&*rows, &center, period).await {
            Ok(figures) => drop(cache.figures.send_replace(Some(Arc::new(figures)))),
            Err(error) => tracing::warn!(error = %error, "cannot read today's figures for the board"),
        }
        *cache.next_read_at.lock() = state.runtime.monotonic_nanos() + REFRESH_INTERVAL_NANOS;
    }));
    true
}

/// The day whose figures the caller may see.
fn visible_day(state: &ApiState, center: &Center, principal: &Principal) -> Option<Period> {
    let is_allowed = Rights::new(center, principal).is_unit_wide(Permission::ReadReports);
    is_allowed.then(|| current_day(state, center))?
}

/// The latest figures, unless the caller may not see any or they are of another day. Old ones are refreshed in
/// the background.
pub fn cached_figures(
    state: &Arc<ApiState>,
    router: &dyn StaffRouter,
    principal: &Principal,
) -> Option<Arc<DayFigures>> {
    let period = visible_day(state, &router.center(), principal)?;
    let figures = state.today.figures.borrow().clone().filter(|figures| figures.period == period);
    refresh_if_due(state, router, period);
    figures
}

/// Like [`cached_figures`], but waits briefly if a refresh is due.
pub async fn fresh_figures(
    state: &Arc<ApiState>,
    router: &dyn StaffRouter,
    principal: &Principal,
) -> Option<Arc<DayFigures>> {
    let period = visible_day(state, &router.center(), principal)?;
    let mut figures = state.today.figures.subscribe();
    if refresh_if_due(state, router, period) {
        tokio::select! {
            _ = figures.changed() => {}
            () = state.runtime.sleep(REFRESH_TIMEOUT) => {}
        }
    }
    cached_figures(state, router, principal)
}

impl DayFigures {
    /// The figures of the caller's queues, counting only conversations of the caller's units.
    pub fn to_json<'a>(&'a self, center: &'a Center, principal: &Principal) -> Today<'a> {
        let visible = center.queues.iter().filter(|(_, queue)| principal.units.contains(&queue.unit));
        let queues = visible.map(|(name, queue)| {
            let mut sum = Vector::default();
            let by_unit = self.queues.get(name).into_iter().flatten();
            by_unit
                .filter(|(unit, _)| principal.units.contains(unit))
                .for_each(|(_, vector)| sum.merge(vector));
            let QueueFigures { offered, answered, abandoned, service_level, asa } =
                QueueFigures::from_vector(&sum);
            TodayRow {
                queue: name,
                offered,
                answered,
                abandoned,
                answered_in_time: service_level.numerator,
                service_level_base: service_level.denominator.unwrap_or(0),
                answered_wait_ms: asa.numerator,
                service_level: service_level.value(),
                asa: asa.value(),
                service_level_ms: queue.service_level,
                service_level_target: queue.service_level_target,
            }
        });
        let mut inbox = Vec::new();
        for (channel, units) in &self.channels {
            for (unit, vector) in units.iter().filter(|(unit, _)| principal.units.contains(unit)) {
                let [in_time, late] =
                    [Measure::InboxInTime, Measure::InboxLate].map(|it| vector.get(it, TimeBasis::Clock));
                inbox.extend((in_time + late > 0).then_some(TodayInboxRow { channel, unit, in_time, late }));
            }
        }
        let zone = self.period.zone();
        Today {
            zone: zone.name(),
            from: zone.format(self.period.start()),
            as_of: self.as_of.map(Moment),
            queues: queues.collect(),
            inbox,
        }
    }
}

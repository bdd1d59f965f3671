//! How many conversations start in each hour: a weekly pattern that the staffing follows, and deviations
//! from it that nobody planned for.

use holdfast_base::types::Time;
use holdfast_config::center::Hours;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _};

use crate::plan::{HOUR, MINUTE};
use crate::random::Random;
use crate::{Plan, SampleError};

/// Relative demand by local hour.
const DEMAND_BY_HOUR: [f64; 24] = [
    3.0, 2.0, 1.0, 1.0, 1.0, 2.0, 4.0, 12.0, 48.0, 88.0, 118.0, 112.0, 84.0, 86.0, 102.0, 104.0, 94.0, 84.0,
    70.0, 50.0, 16.0, 12.0, 8.0, 5.0,
];
/// Relative demand from Monday to Sunday.
const DEMAND_BY_WEEKDAY: [f64; 7] = [1.22, 1.08, 1.0, 1.0, 0.92, 0.58, 0.42];
const CLOSED_DEMAND_MAX: f64 = 16.0;
/// The probability that an incident, such as a courier's outage, starts in an hour and raises demand for two.
const INCIDENT_PROBABILITY: f64 = 0.012;
/// No conversation starts this close to the end.
const END_MARGIN_MS: u64 = 8 * MINUTE;

/// One hour, or less at the end of the history.
#[derive(Clone, Copy)]
pub(crate) struct Slot {
    pub(crate) start: Time,
    pub(crate) length_ms: u64,
    pub(crate) is_open: bool,
    /// The conversations that a whole hour is expected to have.
    pub(crate) forecast: f64,
    pub(crate) arrivals: u64,
}

/// The hours of the history, whose arrivals add up to the plan's conversations.
pub(crate) fn slots(plan: Plan, hours: &Hours, random: &mut Random) -> Result<Vec<Slot>, SampleError> {
    let invalid = |error: jiff::Error| SampleError::Configuration(error.to_string());
    let zone = TimeZone::get(&hours.zone).map_err(invalid)?;
    let local = |at: Time| {
        Timestamp::from_millisecond(at.0.cast_signed()).map(|at| at.to_zoned_datetime(zone.clone()))
    };
    let first =
        local(plan.end).and_then(|end| end.checked_sub(plan.days.cast_signed().days())?.start_of_day());
    let first = first.map_err(invalid)?.timestamp().as_millisecond().unsigned_abs();
    let last = Time(plan.end.0 - END_MARGIN_MS);
    let mut slots = Vec::new();
    let mut weights = Vec::new();
    let mut day_factor = 1.0;
    let mut incident_hours = 0_u8;
    for start in (first..last.0).step_by(HOUR as usize).map(Time) {
        let at = local(start).map_err(invalid)?;
        if at.hour() == 0 {
            day_factor = random.log_normal_factor(0.09);
        }
        incident_hours =
            if random.chance(INCIDENT_PROBABILITY) { 2 } else { incident_hours.saturating_sub(1) };
        let is_open = hours.is_open(start);
        let hour_demand =
            DEMAND_BY_HOUR[at.hour() as usize].min(if is_open { f64::MAX } else { CLOSED_DEMAND_MAX });
        let forecast = hour_demand * DEMAND_BY_WEEKDAY[at.weekday().to_monday_zero_offset() as usize];
        let length_ms = last.since(start).min(HOUR);
        let deviation =
            day_factor * random.log_normal_factor(0.12) * if incident_hours > 0 { 1.9 } else { 1.0 };
        weights.push(forecast * deviation * length_ms as f64 / HOUR as f64);
        slots.push(Slot { start, length_ms, is_open, forecast, arrivals: 0 });
    }
    let scale = plan.conversations as f64 / weights.iter().sum::<f64>();
    let mut cumulative = 0.0;
    let mut assigned = 0;
    for (slot, weight) in slots.iter_mut().zip(weights) {
        cumulative += weight;
        let reached = (cumulative * scale).round() as u64;
        (slot.forecast, slot.arrivals, assigned) = (slot.forecast * scale, reached - assigned, reached);
    }
    Ok(slots)
}

//! The table `timers` of a service in the file. Never lets time pass.

use crate::center::Timers;
use crate::center::fields::Fields;
use crate::center::values::{read_duration, write_duration};
use crate::limits;
use crate::text::normalize::fold;

/// What [`Timers::OFF`] is called.
const OFF: &str = "off";

/// Reads the table.
pub(in crate::center) fn read(fields: &mut Fields<'_, '_, '_>) -> Timers {
    let (usual, range) = (Timers::default(), 1_000..=limits::CONFIG_DURATION_MAX);
    let is_off = fields.take_word("idle_alert_after", OFF);
    let idle_alert2_after = fields.optional_duration("idle_alert2_after", range.clone());
    let mut read = |key, otherwise| fields.duration(key, range.clone(), otherwise);
    let timers = Timers {
        absent_after: read("absent_after", usual.absent_after),
        leave_after: read("leave_after", usual.leave_after),
        longest_wait: read("longest_wait", usual.longest_wait),
        idle_alert_after: if is_off { Timers::OFF } else { read("idle_alert_after", usual.idle_alert_after) },
        idle_alert2_after,
        idle_close_after: read("idle_close_after", usual.idle_close_after),
        wrap_up_max: read("wrap_up_max", usual.wrap_up_max),
        post_max: read("post_max", usual.post_max),
    };
    if timers.leave_after <= timers.absent_after {
        fields.note("leave_after", "must be longer than absent_after");
    }
    if timers.post_max < timers.wrap_up_max {
        fields.note("post_max", "must be at least wrap_up_max");
    }
    timers
}

/// An idle time that a flow sets under this key, milliseconds.
pub(in crate::center) fn read_idle(key: &str, written: &str) -> Option<u64> {
    if key == "idle_alert_after" && fold(written) == OFF {
        return Some(Timers::OFF);
    }
    read_duration(written).filter(|millis| (1_000..=limits::CONFIG_DURATION_MAX).contains(millis))
}

/// An idle time as it is written.
pub(in crate::center) fn write_idle(millis: u64) -> String {
    if millis == Timers::OFF { OFF.to_owned() } else { write_duration(millis) }
}

//! `[service.NAME.timers]`. `docs/reference/endings.md` describes what each timer ends.

use holdfast_base::limits;

use super::asynchronous::{IDLE_ALERT_AFTER_MS, IDLE_CLOSE_AFTER_MS};
use crate::center::reader::formats::{Choice, Duration, DurationOrWord, HOUR_MS, MINUTE_MS, SECOND_MS};
use crate::center::reader::{Section, Table};

const TIMER_FORMAT: Duration = Duration(SECOND_MS..=limits::CONFIG_DURATION_MAX_MS);

/// A service's timeouts, in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Section)]
#[section(validate)]
pub struct Timers {
    /// Time after which a disconnected participant is shown as away.
    #[key(TIMER_FORMAT, default = 20 * SECOND_MS, always)]
    pub absent_after: u64,
    /// Time after which a disconnected participant leaves the chat. It must be longer than `absent_after`.
    #[key(TIMER_FORMAT, default = 5 * MINUTE_MS, always)]
    pub leave_after: u64,
    /// Maximum time in the queue. The chat is then closed with `texts.waited`.
    #[key(TIMER_FORMAT, default = 30 * MINUTE_MS, always)]
    pub longest_wait: u64,
    /// With `leave_message`: the time in the queue after which a message is taken, or `longest_wait` if that is
    /// shorter. It also limits an ignored flow question.
    #[key(TIMER_FORMAT, default = 5 * MINUTE_MS)]
    pub leave_message_after: u64,
    /// Inactivity after which `texts.idle` is sent. With `off`, an idle chat stays open.
    #[key(DurationOrWord(TIMER_FORMAT, "off", Timers::OFF), default = 10 * MINUTE_MS, always)]
    pub idle_alert_after: u64,
    /// Time from the last idle alert to the close.
    #[key(TIMER_FORMAT, default = 2 * MINUTE_MS, always)]
    pub idle_close_after: u64,
    /// Maximum wrap-up time after the close. The assignment is then concluded without the agent.
    #[key(TIMER_FORMAT, default = 10 * MINUTE_MS, always)]
    pub wrap_up_max: u64,
    /// Maximum time from the close to the end of the interaction. It must be at least `wrap_up_max`.
    #[key(TIMER_FORMAT, default = 24 * HOUR_MS, always)]
    pub post_max: u64,
    /// Time from the first idle alert to a second one. By default there is no second alert.
    #[key(TIMER_FORMAT)]
    pub idle_alert2_after: Option<u64>,
    /// What happens if the assigned agent sends the customer nothing within `idle_alert_after`: `requeue`
    /// finds another agent, and `close` treats the chat as idle.
    #[key(Choice(&[("requeue", OnUnanswered::Requeue), ("close", OnUnanswered::Close)]))]
    pub on_unanswered: OnUnanswered,
}

/// What happens to a customer whose agent never replies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OnUnanswered {
    /// The conversation returns to its queue.
    #[default]
    Requeue,
    /// The idle timers run as for any silence.
    Close,
}

impl Timers {
    /// The value of `idle_alert_after = "off"`.
    pub const OFF: u64 = u64::MAX;

    /// `idle_alert_after` and `idle_close_after` of a left message: at least those of an asynchronous service.
    #[must_use]
    pub fn left_message_idle_timers(&self) -> (u64, u64) {
        (self.idle_alert_after.max(IDLE_ALERT_AFTER_MS), self.idle_close_after.max(IDLE_CLOSE_AFTER_MS))
    }

    fn validate(&self, table: &mut Table<'_>) {
        if self.leave_after <= self.absent_after {
            table.input_at("leave_after").error("must be longer than absent_after");
        }
        if self.post_max < self.wrap_up_max {
            table.input_at("post_max").error("must be at least wrap_up_max");
        }
    }
}

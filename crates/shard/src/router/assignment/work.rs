//! A unit's open conversations, with what the assignment job remembers about them between passes. Pure.

use holdfast_base::types::{AgentId, SessionId, Time};
use holdfast_config::center::Center;
use holdfast_history::list_rows::RowKey;
use holdfast_history::workbins::{CheckedRow, OpenRow};

use super::plan::Shift;

/// Milliseconds for which the job waits for a list to show its attempt, before it tries again.
const ATTEMPT_TIMEOUT_MS: u64 = 30_000;
/// Milliseconds between two checks of whether an idle conversation, or one of a departed assignee, waits.
const WAIT_CHECK_INTERVAL_MS: u64 = 30_000;
/// The same for the other assigned rows, while work is unassigned. A failover may leave the row of a finished
/// conversation behind, which would count against its agent's limit.
const LOAD_CHECK_INTERVAL_MS: u64 = 600_000;
/// The most heads that one pass reads for a unit.
const HEAD_READS_MAX: usize = 256;

/// An open conversation. A new row starts a new item.
pub(super) struct OpenSession {
    pub(super) row: OpenRow,
    /// The agent who had it before it was returned to the same queue, and who does not get it back.
    pub(super) returned_by: Option<AgentId>,
    attempt: Option<PendingAssignment>,
    was_rejected: bool,
    /// When its row was first seen, or its head was last read.
    checked_at: Time,
    /// Whether it waits for staff; `None` until its head is read.
    is_waiting: Option<bool>,
    /// Known once its head is read, unless a bot has it.
    service: Option<String>,
}

/// An assignment that the list does not show yet.
struct PendingAssignment {
    at: Time,
    /// `None` if it was rejected.
    agent: Option<AgentId>,
}

impl OpenSession {
    /// The agent against whose limit it counts.
    pub(super) fn holder(&self) -> Option<&AgentId> {
        self.attempt.as_ref().and_then(|it| it.agent.as_ref()).or(self.row.placement.assignee.as_ref())
    }

    /// Whether it is unassigned, and its head shows that nobody waits.
    fn is_idle(&self) -> bool {
        self.row.placement.assignee.is_none() && self.is_waiting == Some(false) && self.service.is_some()
    }

    pub(super) fn priority(&self) -> i32 {
        if self.is_idle() { i32::MIN } else { self.row.placement.priority }
    }

    /// Its queue, unless the unit no longer has that.
    fn valid_queue(&self, unit: &str, center: &Center) -> Option<&str> {
        center.team_queue(unit, self.row.placement.queue.as_deref(), None)
    }

    /// Its queue or else its service's, if that assigns.
    fn assigning_queue<'a>(&'a self, unit: &str, center: &'a Center) -> Option<&'a str> {
        let of_service = || Some(center.services.get(self.service.as_ref()?)?.queue.as_str());
        let name = self.valid_queue(unit, center).or_else(of_service)?;
        center.queues.get(name).filter(|queue| queue.assign_up_to > 0 && queue.unit == unit).map(|_| name)
    }

    pub(super) fn queue_to_assign<'a>(
        &'a self,
        unit: &str,
        shift: &Shift,
        center: &'a Center,
        now: Time,
    ) -> Option<&'a str> {
        let is_released =
            |agent| self.is_waiting == Some(true) && shift.has_departed(agent, unit, center, now);
        let is_free = self.attempt.is_none() && self.row.placement.assignee.as_ref().is_none_or(is_released);
        let is_answered = self.was_rejected && self.is_idle();
        (is_free && !is_answered).then(|| self.assigning_queue(unit, center))?
    }
}

/// The open conversations of a unit, ordered by id.
#[derive(Default)]
pub(super) struct UnitWork(Vec<OpenSession>);

impl UnitWork {
    pub(super) const fn len(&self) -> usize {
        self.0.len()
    }

    pub(super) fn items(&self) -> &[OpenSession] {
        &self.0
    }

    /// Replaces the rows, which must be ordered by id.
    pub(super) fn update(&mut self, rows: Vec<OpenRow>, now: Time) {
        let mut known = std::mem::replace(&mut self.0, Vec::with_capacity(rows.len())).into_iter().peekable();
        for row in rows {
            while known.next_if(|item| item.row.key.session < row.key.session).is_some() {}
            let item = match known.next_if(|item| item.row.key.session == row.key.session) {
                Some(item) if item.row.key == row.key => OpenSession {
                    row,
                    attempt: item.attempt.filter(|it| now.since(it.at) < ATTEMPT_TIMEOUT_MS),
                    ..item
                },
                before => {
                    let placement = &row.placement;
                    let returned_by = before
                        .filter(|it| {
                            placement.assignee.is_none() && it.row.placement.queue == placement.queue
                        })
                        .and_then(|it| it.holder().or(it.returned_by.as_ref()).cloned());
                    OpenSession {
                        row,
                        returned_by,
                        attempt: None,
                        was_rejected: false,
                        checked_at: now,
                        is_waiting: None,
                        service: None,
                    }
                }
            };
            self.0.push(item);
        }
    }

    /// The rows whose heads must be read now, longest overdue first. [`Self::set_checked`] must follow.
    pub(super) fn take_unchecked(
        &mut self,
        unit: &str,
        shift: &Shift,
        center: &Center,
        now: Time,
    ) -> Vec<RowKey> {
        let has_backlog = self.0.iter().any(|item| item.queue_to_assign(unit, shift, center, now).is_some());
        // A bulk reply leaves many idle conversations, which would otherwise be found one rejection at a time.
        let has_idle = self.0.iter().any(OpenSession::is_idle);
        let due_at = |item: &OpenSession| {
            if item.attempt.as_ref().is_some_and(|it| it.agent.is_none() && it.at >= item.checked_at) {
                return Some(Time(0));
            }
            let assignee = item.row.placement.assignee.as_ref();
            let is_free = assignee.is_none_or(|agent| shift.has_departed(agent, unit, center, now));
            if is_free && item.is_waiting.is_none() && item.valid_queue(unit, center).is_none() {
                return Some(Time(0));
            }
            let may_be_idle = item.is_idle() || has_idle && item.is_waiting.is_none();
            if assignee.is_none() && !may_be_idle {
                return None;
            }
            if is_free {
                item.assigning_queue(unit, center)?;
                return Some(
                    item.is_waiting.map_or(Time(0), |_| item.checked_at.plus(WAIT_CHECK_INTERVAL_MS)),
                );
            }
            has_backlog.then(|| item.checked_at.plus(LOAD_CHECK_INTERVAL_MS))
        };
        let items = self.0.iter().enumerate();
        let mut due: Vec<_> =
            items.filter_map(|(index, item)| Some((due_at(item).filter(|at| *at <= now)?, index))).collect();
        due.sort_unstable();
        let check = |(_, index): (Time, usize)| {
            let item = &mut self.0[index];
            item.checked_at = now;
            item.row.key
        };
        due.into_iter().take(HEAD_READS_MAX).map(check).collect()
    }

    pub(super) fn set_checked(&mut self, keys: &[RowKey], checked: Vec<CheckedRow>) {
        for key in keys {
            self.update_item(key.session, |item| item.is_waiting = Some(false));
        }
        for CheckedRow { session, service, waits_for_staff: is_waiting } in checked {
            self.update_item(session, |item| {
                (item.is_waiting, item.service) = (Some(is_waiting), Some(service))
            });
        }
    }

    pub(super) fn record_attempt(&mut self, session: SessionId, agent: Option<AgentId>, at: Time) {
        self.update_item(session, |item| {
            item.was_rejected = agent.is_none();
            item.attempt = Some(PendingAssignment { at, agent });
        });
    }

    fn update_item(&mut self, session: SessionId, change: impl FnOnce(&mut OpenSession)) {
        if let Ok(index) = self.0.binary_search_by_key(&session, |item| item.row.key.session) {
            change(&mut self.0[index]);
        }
    }
}

//! Bounds the uploads in progress, so that one slow sender cannot keep the others from uploading.

use std::collections::HashMap;
use std::sync::Arc;

use holdfast_base::types::SessionId;
use parking_lot::Mutex;

/// A session that is already uploading gets another slot while fewer than this many are in use.
const PARALLEL_SLOTS_MAX: usize = 20;
/// The same for a session's first upload.
const CUSTOMER_SLOTS_MAX: usize = 32;
/// The same for staff, whatever their session is doing.
const STAFF_SLOTS_MAX: usize = 40;

/// The uploads in progress on a node, by session.
#[derive(Clone, Default)]
pub struct Slots(Arc<Mutex<HashMap<SessionId, usize>>>);

/// One upload in progress; dropping it frees the slot.
pub struct Slot {
    slots: Slots,
    session: SessionId,
}

impl Slots {
    /// A slot for an upload into `session`, unless the node is busy.
    #[must_use]
    pub fn acquire(&self, session: SessionId, is_staff: bool) -> Option<Slot> {
        let mut used = self.0.lock();
        let limit = match (is_staff, used.contains_key(&session)) {
            (true, _) => STAFF_SLOTS_MAX,
            (false, false) => CUSTOMER_SLOTS_MAX,
            (false, true) => PARALLEL_SLOTS_MAX,
        };
        (used.values().sum::<usize>() < limit).then(|| {
            *used.entry(session).or_default() += 1;
            Slot { slots: self.clone(), session }
        })
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut used = self.slots.0.lock();
        match used.get_mut(&self.session) {
            Some(count) if *count > 1 => *count -= 1,
            _ => drop(used.remove(&self.session)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_session_cannot_take_all_slots_and_customers_cannot_take_those_of_staff() {
        let slots = Slots::default();
        let session = |number| SessionId([number; 16]);
        let greedy: Vec<_> = (0..100).filter_map(|_| slots.acquire(session(0), false)).collect();
        let others: Vec<_> = (1..100).filter_map(|number| slots.acquire(session(number), false)).collect();
        let staff: Vec<_> = (0..100).filter_map(|_| slots.acquire(session(0), true)).collect();
        assert_eq!([greedy.len(), others.len(), staff.len()], [20, 12, 8]);
        drop((greedy, others, staff));
        assert!(slots.0.lock().is_empty());
    }
}
